package dsim.scenarios.cli.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.algorithms.lab.Lab;
import dsim.document.Command;
import dsim.document.Status;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.hunt.Suspect;
import dsim.scenarios.hunt.cause.Investigation;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.replay.Consent;
import dsim.scenarios.replay.FailureAdvice;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.RunSource;
import dsim.scenarios.run.EventLimit;
import dsim.scenarios.run.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Chooses the commands that the report of `run` suggests.
record NextCommands(Console console, RunArguments arguments) {

    /// Returns the commands, the most useful one first.
    ///
    /// @param record the directory of the run's record, if it was saved
    List<Command> after(RunResult result, Optional<String> record) {
        List<Command> commands = new ArrayList<>();
        EventLimit.remedy(result)
                .ifPresent(remedy -> commands.add(console.call().with(withOverride(remedy))));
        ImmutableList<String> replay = record.map(directory -> Consent.replay(directory, result.scenario()))
                .orElseGet(arguments::again);
        commands.add(console.call().with(nextInLab(result).orElse(replay)));
        Suspect.of(result).ifPresent(node -> commands.add(console.call().with(arguments.again("--debug", node))));
        if (Investigation.needsHunt(result)) {
            record.ifPresent(directory -> commands.add(FailureAdvice.hunt(console, directory, result)));
        }
        return commands;
    }

    /// Returns the next step in an unchanged lab, where a replay would only repeat the answer. Scripts, and users who
    /// have named the record, still get the replay.
    private Optional<ImmutableList<String>> nextInLab(RunResult result) {
        Request request = arguments.request();
        boolean isPlain = request.source() instanceof RunSource.Shipped
                && request.changes().values().isEmpty();
        if (!isPlain || arguments.out().isPresent() || arguments.files().isJson() || result.outcome() != Status.PASS) {
            return Optional.empty();
        }
        return Labs.withScenario(result.scenario().name()).flatMap(this::stepsOrExperiment);
    }

    private Optional<ImmutableList<String>> stepsOrExperiment(Lab lab) {
        if (arguments.story().isAsked()
                || (lab.offersPage() && arguments.files().hasPage())) {
            return lab.experiments().stream().findFirst().map(first -> first.command(lab));
        }
        return Optional.of(
                lab.offersPage() ? arguments.again("--html", lab.name() + ".html") : arguments.again("--narrate"));
    }

    /// Returns the words of this run with `override`, which replaces an earlier override of the same path.
    private ImmutableList<String> withOverride(String override) {
        String prefix = override.substring(0, override.indexOf('=') + 1);
        List<String> words = Lists.transform(arguments.again(), word -> word.startsWith(prefix) ? override : word);
        return words.contains(override) ? ImmutableList.copyOf(words) : arguments.again("--set", override);
    }
}
