package dsim.scenarios.replay;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.math.LongMath;
import dsim.actor.Address;
import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.document.Command;
import dsim.document.Document;
import dsim.random.Seed;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.schema.Quantity;
import dsim.scenarios.workspace.Workspace;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Helps the user to look into the first failure of a run.
public final class FailureAdvice {

    private static final long MILLISECOND = 1_000_000;

    private FailureAdvice() {}

    /// The commands that stop at the failure, and that follow its node; empty if no check has failed.
    public static List<Command> commands(Workspace workspace, Path saved, RunResult result) {
        List<List<String>> options = new ArrayList<>();
        FailureStory.firstFailure(result).ifPresent(failure -> {
            long roundedUp = LongMath.divide(failure.atNanos(), MILLISECOND, RoundingMode.CEILING) * MILLISECOND;
            options.add(List.of("--until", Quantity.DURATION.text(Math.min(roundedUp, result.virtualNanos()))));
            Stream.concat(Stream.of(failure.node()), failure.involved().stream())
                    .filter(node -> result.scenario().groups().stream()
                            .anyMatch(group -> Lists.transform(group.addresses(), Address::host)
                                    .contains(node.host())))
                    .findFirst()
                    .ifPresent(node -> options.add(List.of("--node", node.host())));
        });
        return Lists.transform(
                options,
                words -> workspace
                        .call()
                        .with(Iterables.concat(Consent.replay(saved.toString(), result.scenario()), words)));
    }

    /// The command that shrinks the failure of a saved run.
    public static Command hunt(Workspace workspace, String saved, RunResult result) {
        Seed seed = result.scenario().seed();
        List<String> words = Lists.newArrayList("hunt", saved, "--seeds", seed + ".." + seed);
        if (result.scenario().hasPrograms()) {
            words.add("--no-variations");
        }
        if (Consent.isNeededFor(result.scenario())) {
            words.add(Consent.OPTION);
        }
        return workspace.call().with(words);
    }

    static String sentence(Verdict failure) {
        return "The check '" + failure.name() + "' has failed at " + RunText.time(failure.atNanos()) + ": "
                + RunText.explanation(failure).replaceFirst("\\.?$", ".");
    }

    /// Reduces a report to its verdict and its failure, so that a node's story above it stays on the screen.
    public static Document verdictOf(Document report, RunResult result) {
        Answer answer = Answer.of(
                FailureStory.firstFailure(result).map(FailureAdvice::sentence).orElse(""));
        return Document.of(report.title(), report.status(), report.summary(), List.of(answer))
                .withNext(Iterables.limit(report.next(), 1));
    }
}
