package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.FileBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Recognizes the wrong kind of thing on a command line, and finds a command that works. */
public final class ArgumentHints {

    private static final int BEGINNING = 200;
    private static final int SCENARIOS_MAX = 5;

    private ArgumentHints() {}

    /**
     * Refuses a program or a report that is given as a scenario or a record.
     *
     * @throws UsageException if the file is one
     */
    public static void refuseOtherKinds(Console console, String name, Path file) {
        if (name.endsWith(".py")) {
            throw refusal(
                    console,
                    "'" + name
                            + "' is a Python program. It needs a scenario, a YAML file with a line such as nodes: {p:"
                            + " {python: "
                            + file.getFileName() + ", count: 3}}. This creates an example:",
                    "new",
                    "python",
                    "lab");
        } else if (name.endsWith(".java") || name.endsWith(".class")) {
            throw refusal(
                    console,
                    "'" + name
                            + "' is Java code. It needs a scenario, a YAML file with a line such as nodes: {p: {java: "
                            + String.valueOf(file.getFileName()).replace(".class", "")
                            + ", count: 3}}. This creates an example:",
                    "new",
                    "java",
                    "lab");
        } else if (name.endsWith(".jar")) {
            throw refusal(console, "'" + name + "' is a jar. This lists its scenarios:", "--algorithms", name, "list");
        } else if (beginning(file).matches("(?s)\\s*(\\{\\s*\"title\"\\s*:|<!DOCTYPE html).*")) {
            throw refusal(
                    console,
                    "'" + name
                            + "' is a report, not a scenario or a record. The command that repeats its run is in it,"
                            + " under \"next\" or \"Reproduce\". This lists the shipped scenarios:",
                    "list");
        }
    }

    /**
     * The refusal of a directory that is given as a scenario.
     *
     * @param scenarios the names of the scenario files in it
     */
    static UsageException ofDirectory(Console console, String name, Path directory, List<String> scenarios) {
        String sentence = "'" + name + "' is a directory: expected a scenario file";
        if (scenarios.isEmpty()) {
            return new UsageException(sentence);
        }
        return new UsageException(
                sentence + ". These commands run the ones in it:",
                scenarios.stream()
                        .limit(SCENARIOS_MAX)
                        .map(file -> console.call()
                                .with("run", Path.of(name, file).toString())
                                .toString())
                        .collect(ImmutableList.toImmutableList()));
    }

    /**
     * Refuses a scenario that is given as a record.
     *
     * @throws UsageException if the name belongs to a scenario
     */
    public static void refuseScenario(Console console, String name, Path file) {
        if (ScenarioSource.isYaml(file.toString())
                || !Files.exists(file) && console.algorithms().scenarios().has(name)) {
            throw refusal(
                    console,
                    "'" + name + "' is a scenario, not a record. This runs it and leaves a record:",
                    "run",
                    name);
        }
    }

    private static UsageException refusal(Console console, String sentence, String... arguments) {
        return new UsageException(
                sentence, ImmutableList.of(console.call().with(arguments).toString()));
    }

    private static String beginning(Path file) {
        try {
            return new String(FileBytes.upTo(BEGINNING, file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return ""; // the reader of scenarios reports it
        }
    }
}
