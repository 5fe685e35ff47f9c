package dsim.scenarios.cli.live;

import com.google.common.collect.ImmutableList;
import dsim.document.Numbers;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.LiveOptions;
import dsim.scenarios.cli.option.OptionValues;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.cli.option.ScenarioSource;
import dsim.scenarios.cli.option.SetOption;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.live.LivePlan;
import dsim.scenarios.model.Scenario;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code live run}: runs the nodes of a scenario on sockets of this machine. */
@Command(
        name = "run",
        description = "Runs the nodes of a scenario on local sockets, with the checks of 'dsim run'.",
        mixinStandardHelpOptions = true)
public final class LiveRunCommand implements Callable<Integer> {

    private final Console console;

    @Mixin
    private LiveOptions options = new LiveOptions();

    @Mixin
    private ReportOptions files = new ReportOptions();

    @Parameters(paramLabel = "SCENARIO|FILE", description = "The name of a shipped scenario, or a scenario file.")
    private String nameOrFile = "";

    @Mixin
    private SetOption set = new SetOption();

    public LiveRunCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        Overrides overrides = set.overrides(console, options.givenSeed());
        ScenarioSource source = new ScenarioSource(console);
        ParseResult reading = source.valid(source.readLive(nameOrFile, overrides));
        Scenario scenario = reading.orThrow();
        Optional<Duration> atMost = options.atMost().or(() -> scenario.stop().at());
        LivePlan plan = LivePlan.of(reading);
        ImmutableList<String> unchecked = plan.checksOfFaults();
        if (!unchecked.isEmpty()) {
            ImmutableList<String> values = ImmutableList.<String>builder()
                    .addAll(set.values())
                    .add("expect=" + plan.checksWithoutFaults())
                    .build();
            plan = LivePlan.of(source.valid(
                    source.readLive(nameOrFile, new Overrides(values, options.givenSeed(), console.environment()))));
        }
        return new LiveSession(console, options, files)
                .overrides(OptionValues.overrides(console, set.values(), options.givenSeed(), Optional.empty()))
                .note(ignored(scenario))
                .usersChecksWithout(unchecked)
                .run(plan, atMost);
    }

    /** The parts of a scenario that have no effect on a real network. */
    private static String ignored(Scenario scenario) {
        int faults = scenario.faults().entries().size();
        int actions = scenario.workload().size();
        return "the real network and clocks are used: 'network' and 'clock' of the scenario have no effect"
                + (faults + actions > 0
                        ? ", nor have its " + Numbers.counted(faults, "fault") + " and "
                                + Numbers.counted(actions, "client action")
                        : "");
    }
}
