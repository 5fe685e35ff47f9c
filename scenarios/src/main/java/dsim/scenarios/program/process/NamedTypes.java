package dsim.scenarios.program.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.algorithm.MetricDefinition;
import dsim.scenarios.model.MetricPart;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.LinePattern;
import dsim.scenarios.program.WatchRule;
import dsim.trace.MessageIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The types of messages that a scenario refers to. The scenario may have been written for a release that guessed other
/// types, so a better guess must not replace them.
///
/// @param inFaults the types of the single messages that faults name
/// @param inMetrics the parts of metrics, such as `Vote` in `messages.by-type.Vote`
/// @param inRules the patterns after `sends` and `receives`
/// @param inCheckers the words that stand in quotes in a checker's file, as in `m.type == "Vote"`
record NamedTypes(
        ImmutableSet<String> inFaults,
        ImmutableSet<String> inMetrics,
        ImmutableList<LinePattern> inRules,
        ImmutableSet<String> inCheckers) {

    private static final Pattern QUOTED_WORD = Pattern.compile("[\"'](\\w+)(?=[\"'])");

    static NamedTypes in(Scenario scenario) {
        return new NamedTypes(
                scenario.faults().entries().stream()
                        .flatMap(entry -> entry.fault().singleMessage().stream())
                        .map(MessageIdentity::type)
                        .collect(ImmutableSet.toImmutableSet()),
                scenario.measures().stream()
                        .<Object>map(MetricDefinition::metric)
                        .flatMap(metric -> metric instanceof MetricPart part ? Stream.of(part.part()) : Stream.empty())
                        .collect(ImmutableSet.toImmutableSet()),
                ProgramNode.all(scenario).stream()
                        .flatMap(node -> node.config().watch().stream())
                        .filter(rule -> rule.source() != WatchRule.Source.LINE)
                        .map(WatchRule::pattern)
                        .distinct()
                        .collect(ImmutableList.toImmutableList()),
                scenario.claims().stream()
                        .flatMap(claim -> Checker.of(claim).stream())
                        .flatMap(NamedTypes::quotedWords)
                        .collect(ImmutableSet.toImmutableSet()));
    }

    private static Stream<String> quotedWords(Checker<?> checker) {
        try {
            return QUOTED_WORD
                    .matcher(Files.readString(Path.of(checker.folder(), checker.file()), ISO_8859_1))
                    .results()
                    .map(word -> word.group(1));
        } catch (IOException _) {
            return Stream.empty(); // the call of the checker reports that its file cannot be read
        }
    }

    boolean contains(String type) {
        return spellsOut(type) || inRules.stream().anyMatch(pattern -> pattern.matchesWord(type));
    }

    /// Whether the scenario names a type by its letters. A general pattern such as `.*` does not count.
    boolean spellsOut(String type) {
        return inFaults.contains(type)
                || inMetrics.contains(type)
                || inCheckers.contains(type)
                || inRules.stream().anyMatch(pattern -> pattern.spellsOut(type));
    }
}
