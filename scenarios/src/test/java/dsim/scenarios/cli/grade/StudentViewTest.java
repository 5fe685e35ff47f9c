package dsim.scenarios.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.nodes.ProgramPaths;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.yaml.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StudentViewTest {

    private static final String OWN = "LEVEL=debug client.py {port:1..9}";
    private static final String OF_TEACHER = "KEY=hidden server.py {port:1..9} {answer:1..99}";

    @Test
    void hasOnlyTheCellsThatTheStudentsOwnProgramGets(@TempDir Path directory) throws IOException {
        for (String program : List.of("client.py", "server.py", "check.py")) {
            Files.writeString(directory.resolve(program), "");
        }
        ImmutableMap<String, String> cells = ImmutableMap.of("Port", "7", "answer", "42", "remark", "late");
        String yaml = """
                stop: {at: 1s}
                nodes: {client: {python: '%s'}, server: {python: '%s'}}
                expect: [{finally: {checker: check.py}}]
                """.formatted(OWN, OF_TEACHER);
        ScenarioDraft whole = Resolver.forReading(Shell.in(directory).console())
                .scenario("s.yaml", yaml)
                .unchanged()
                .read()
                .draft()
                .orElseThrow()
                .edited(tree -> ProgramPaths.withCells(tree, cells));
        assertThat(whole.text()).contains("server.py 7 42", "hidden", "late");

        String shown = new StudentView(ImmutableMap.of("client", OWN, "server", OF_TEACHER), Set.of("client"))
                .of(whole)
                .text();

        assertEquals(
                Map.of("client", "LEVEL=debug client.py 7", "server", "server.py"),
                ProgramPaths.commands(YamlText.mapping(shown).orElseThrow()));
        assertThat(shown).contains("Port").doesNotContain("42", "hidden", "late");
    }
}
