package dsim.scenarios.cli.measure;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.FluentIterable;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import dsim.algorithm.Trials;
import dsim.algorithms.election.study.Elections;
import dsim.document.Document;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.option.ChangeOptions;
import dsim.scenarios.cli.replay.ProgramConsent;
import dsim.scenarios.measure.election.CostStudy;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.workspace.UsageException;
import dsim.trace.TraceSink;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/// The scenario whose election `measure elections` counts instead of the textbook's elections.
final class MeasuredElection {

    @Parameters(
            arity = "0..1",
            paramLabel = "SCENARIO",
            description =
                    "Measures your own election: a scenario, its file, or a saved run. The default sizes are then 4,8,16, and the seeds 1..10, or 1..5 for programs.")
    private Optional<String> name = Optional.empty();

    private final ChangeOptions changes = new ChangeOptions();

    @Mixin
    private ProgramConsent consent = new ProgramConsent();

    void addTo(CommandSpec study) {
        study.addMixin("argument", CommandSpec.forAnnotatedObject(this));
        changes.addTo(study);
    }

    boolean isGiven() {
        return name.isPresent();
    }

    /// The part of the command line that names the scenario.
    ImmutableList<String> words() {
        return Streams.concat(name.stream(), changes.words().stream(), consent.get().arguments().stream())
                .collect(toImmutableList());
    }

    /// Refuses options that would be ignored, given the words that set the study's own options.
    ///
    /// @return the study's options that change the scenario instead
    List<String> check(Console console, List<String> ofStudy) {
        if (name.isEmpty() && !words().isEmpty()) {
            changes.refuseParameters();
            throw new UsageException(words().getFirst() + " needs a scenario to measure");
        }
        List<String> ofScenario = Stream.of("--initiators", "--starter")
                .filter(option -> name.isPresent() && ofStudy.contains(option))
                .toList();
        for (String option : ofScenario) {
            if (!changes.adopt(console, new Resolver(console, consent.get()).run(name.orElseThrow()), option)) {
                throw new UsageException(
                        "'" + name.get() + "' decides which nodes start an election, so leave out " + option);
            }
        }
        return ofScenario;
    }

    Document measure(Console console, Elections.Options options, Trials trials, Interruption interruption) {
        Resolver resolver = new Resolver(console, consent.get());
        // The study has its own seeds. With a seed, a saved run is simulated anew, and not replayed.
        Request request =
                changes.applyTo(console, resolver.run(name.orElseThrow()).withSeed(Optional.of("1")));
        CostStudy.Simulator simulator = (scenario, listeners) -> {
            RunResult result = ScenarioRun.judge(
                    scenario,
                    FluentIterable.from(listeners).append(interruption).toArray(TraceSink.class));
            interruption.cancelIfWanted();
            return result;
        };
        return new CostStudy(console, request, resolver.prepare(request).scenario(), simulator)
                .report(options, trials, consent.get());
    }
}
