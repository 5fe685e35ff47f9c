package dsim.scenarios.compile;

import dsim.scenarios.registry.NodeFile;
import dsim.scenarios.registry.NodeSource;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The scenario that a Java file stands for: the usual scenario, changed by `@Node.Scenario`.
final class NodeScenario {

    private NodeScenario() {}

    /// Returns the scenario; empty if the annotation has errors, which are reported.
    ///
    /// @param source the file with the path by which the user has named it
    static Optional<Tree.Mapping> of(NodeSource source, NodeFile file, Diagnostics diagnostics) {
        Source usual = Source.java(source.path(), usual(source.path()));
        Tree.Mapping scenario = (Tree.Mapping) YamlText.read(usual, diagnostics).orElseThrow();
        Optional<String> yaml = file.scenario().filter(text -> !text.isBlank());
        if (yaml.isEmpty()) {
            return Optional.of(scenario);
        }
        return changes(source, yaml.get(), diagnostics).map(changes -> changed(scenario, changes));
    }

    private static String usual(String path) {
        return String.format(Locale.ROOT, """
                stop: {when: quiescent}
                network: {latency: 5ms..20ms}
                nodes: {n: {run: %s, count: 8}}
                measure: [messages.sent]
                """, FlowText.scalar(path, true));
    }

    private static Tree.Mapping changed(Tree.Mapping scenario, Tree.Mapping changes) {
        boolean hasOwnEnd = changes.mapping("stop")
                .filter(stop ->
                        StopFormat.ENDS.stream().anyMatch(end -> stop.value(end).isPresent()))
                .isPresent();
        if (hasOwnEnd) {
            scenario.remove("stop");
        }
        scenario.putAll(changes);
        return scenario;
    }

    private static Optional<Tree.Mapping> changes(NodeSource source, String yaml, Diagnostics diagnostics) {
        Optional<String> inPlace = inPlace(source.text(), yaml);
        Source origin = inPlace.isPresent()
                ? Source.file(source.path(), source.text())
                : Source.file(source.path() + " (@Scenario)", yaml);
        diagnostics.open(origin);
        Tree tree = YamlText.readPart(origin, inPlace.orElse(yaml), diagnostics).orElse(null);
        if (tree instanceof Tree.Mapping changes
                && changes.value(ScenarioFormat.USE).isEmpty()) {
            return Optional.of(changes);
        } else if (tree instanceof Tree.Mapping changes) {
            diagnostics.problem(
                    changes.keyPlace(ScenarioFormat.USE),
                    "@Scenario cannot include a file. Write a scenario file with 'run: " + source.fileName() + "'");
        } else if (diagnostics.isClean()) {
            diagnostics.problem(
                    tree == null ? SourceRange.beginningOf(origin) : tree.place(),
                    "expected keys of a scenario, such as 'network: {topology: ring}'");
        }
        return Optional.empty();
    }

    /// The YAML at the lines and columns that it has in the Java file, so that errors point there. Empty if the file
    /// does not contain the YAML literally, for example because of an escape sequence.
    private static Optional<String> inPlace(String java, String yaml) {
        List<String> lines = java.lines().toList();
        List<String> wanted = yaml.lines().dropWhile(String::isBlank).toList();
        int annotation = 0;
        while (annotation < lines.size() && !lines.get(annotation).matches(".*@[\\w.]*Scenario\\b.*")) {
            annotation++;
        }
        for (int first = annotation; first + wanted.size() <= lines.size(); first++) {
            String line = lines.get(first);
            int index = line.indexOf(wanted.getFirst());
            if (index >= 0 && areAt(wanted, lines.subList(first, lines.size()), index)) {
                String margin = " ".repeat(line.codePointCount(0, index));
                return Optional.of("\n".repeat(first) + margin + String.join("\n" + margin, wanted));
            }
        }
        return Optional.empty();
    }

    private static boolean areAt(List<String> wanted, List<String> lines, int index) {
        for (int i = 0; i < wanted.size(); i++) {
            if (!wanted.get(i).isEmpty() && !lines.get(i).startsWith(wanted.get(i), index)) {
                return false;
            }
        }
        return true;
    }
}
