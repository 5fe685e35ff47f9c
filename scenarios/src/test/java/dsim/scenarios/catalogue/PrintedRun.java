package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The JSON report of a run, for tests that compare its numbers with a calculation.
record PrintedRun(JsonNode json) {
    private static final Pattern NUMBER = Pattern.compile("(?<![\\w.])[-−]?\\d+([.,]\\d+)*");

    /// Runs a command, whose words are separated by spaces, with a `--set` for each setting.
    static PrintedRun of(Path directory, int exitCode, String command, String... settings) {
        List<String> words = new ArrayList<>(List.of((command + " --json").split(" ")));
        Stream.of(settings).forEach(setting -> words.add("--set=" + setting));
        Shell.Said said = Shell.in(directory).run(words.toArray(String[]::new));
        said.assertSays(exitCode);
        return new PrintedRun(JsonMapper.shared().readTree(said.out()));
    }

    double number(String pointer) {
        return json.requiredAt(pointer).asDouble();
    }

    double metric(String name) {
        return number("/metrics/" + name + (json.at("/metrics/" + name).isObject() ? "/value" : ""));
    }

    /// The number of sent messages of each type.
    Map<String, Integer> messages() {
        return json.requiredAt("/metrics/messages.by-type")
                .propertyStream()
                .filter(type -> !type.getKey().equals("value"))
                .collect(Collectors.toMap(
                        Map.Entry::getKey, type -> type.getValue().asInt()));
    }

    List<String> rows(String pointer, String... columns) {
        return json.requiredAt(pointer)
                .valueStream()
                .map(row -> Stream.of(columns)
                        .map(column -> row.required(column).asString())
                        .collect(Collectors.joining(" | "))
                        .replace('\u00a0', ' '))
                .toList();
    }

    /// The only sentence of the answer that contains a word.
    String sentence(String word) {
        List<String> found = json.get("answer")
                .valueStream()
                .map(sentence -> sentence.asString().replace('\u00a0', ' '))
                .filter(sentence -> sentence.contains(word))
                .toList();
        assertEquals(1, found.size(), json.get("answer")::toString);
        return found.getFirst();
    }

    /// The numbers in a text, separated by spaces.
    static String numbersIn(String text) {
        return NUMBER.matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining(" "))
                .replace('−', '-');
    }
}
