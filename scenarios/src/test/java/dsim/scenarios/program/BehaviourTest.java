package dsim.scenarios.program;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.node.Behaviour;
import dsim.scenarios.compile.nodes.ProgramFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BehaviourTest {

    /// Fails if a behaviour names an edition that does not exist yet, or that is not yet the default.
    @Test
    void theDefaultEditionHasEveryBehaviour() {
        int edition = ProgramFormat.KEYS.all().stream()
                .filter(key -> key.name().equals("edition"))
                .findFirst()
                .flatMap(key -> key.byDefault().map(Integer::parseInt))
                .orElseThrow();

        assertThat(Behaviour.values()).allMatch(behaviour -> behaviour.isIn(edition));
    }

    /// No compiler checks these names, and a misspelt behaviour would be off in every edition.
    @Test
    void pythonAsksOnlyForBehavioursOfTheTable() throws IOException {
        Pattern question = Pattern.compile("edition\\.has\\(\"(.*?)\"\\)");
        List<String> asked = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("runtimes/python"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".py")).toList()) {
                question.matcher(Files.readString(file)).results().forEach(match -> asked.add(match.group(1)));
            }
        }

        assertThat(asked)
                .isNotEmpty()
                .isSubsetOf(Stream.of(Behaviour.values()).map(Behaviour::name).toList());
    }
}
