package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The output of `dsim run`, for tests that compare its numbers with arithmetic.
record WorkedExample(Shell shell, List<String> command, JsonNode json) {

    static WorkedExample of(Path directory, String scenario, String... settings) {
        List<String> command = Stream.concat(
                        Stream.of("run", scenario), Stream.of(settings).map(each -> "--set=" + each))
                .toList();
        return of(directory, command);
    }

    /// The output of a command line whose words contain no blanks.
    static WorkedExample ofCommand(Path directory, String line) {
        return of(directory, List.of(line.split(" ")));
    }

    private static WorkedExample of(Path directory, List<String> command) {
        Shell shell = Shell.in(directory);
        Shell.Said said = run(shell, command, "--json");
        assertTrue(said.out().contains("\"verdict\""), said.toString());
        return new WorkedExample(shell, command, new ObjectMapper().readTree(said.out()));
    }

    static WorkedExample ofText(Path directory, String yaml, String... settings) throws IOException {
        Files.writeString(directory.resolve("example.yaml"), yaml);
        return of(directory, "example.yaml", settings);
    }

    private static Shell.Said run(Shell shell, List<String> command, String option) {
        return shell.run(Stream.concat(command.stream(), Stream.of(option)).toArray(String[]::new));
    }

    WorkedExample hasVerdict(String verdict) {
        assertEquals(verdict, json.get("verdict").asString(), json.get("answer").toString());
        return this;
    }

    /// Asserts parts of the short answer, in which any white space is one blank.
    WorkedExample prints(String... parts) {
        return printsWith("--brief", parts);
    }

    WorkedExample printsWith(String option, String... parts) {
        String text = run(shell, command, option).out();
        String words = text.replaceAll("[\\s\u00a0]+", " ");
        Stream.of(parts).forEach(part -> assertTrue(words.contains(part), "'" + part + "' is missing in:\n" + text));
        return this;
    }

    /// Asserts the number at a JSON pointer.
    WorkedExample has(String pointer, double expected) {
        return has(pointer, expected, 1e-6);
    }

    WorkedExample has(String pointer, double expected, double tolerance) {
        JsonNode found = json.at(pointer);
        JsonNode number = found.isObject() ? found.path("value") : found;
        assertTrue(number.isNumber(), pointer + " is " + found);
        assertEquals(expected, number.asDouble(), tolerance, pointer);
        return this;
    }

    /// Asserts the number of sent messages of some types.
    WorkedExample sends(Map<String, Integer> byType) {
        byType.forEach((type, count) -> has("/metrics/messages.by-type/" + type, count));
        return this;
    }
}
