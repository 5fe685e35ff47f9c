package dsim.scenarios.cli.live;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Narration;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.cli.option.LiveOptions;
import dsim.scenarios.cli.option.OptionValues;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.cli.option.ScenarioSource;
import dsim.scenarios.cli.option.SetOption;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.live.LivePlan;
import dsim.scenarios.live.ScenarioChanges;
import dsim.scenarios.live.UnsupportedFaults;
import dsim.scenarios.live.WarmUp;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.yaml.Diagnostic;
import dsim.scenarios.yaml.DiagnosticFormatter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code live run}: runs the nodes of a scenario on sockets of this machine. */
@Command(
        name = "run",
        description = "Runs the nodes of a scenario on local sockets, with the checks of 'dsim run'.",
        mixinStandardHelpOptions = true)
public final class LiveRunCommand implements Callable<Integer> {

    private static final Pattern SETTING_OF_NETWORK = Pattern.compile("(network|nodes\\.[^.=]+\\.(up|down))[.=]");

    private final Console console;

    @Mixin
    private LiveOptions options = new LiveOptions();

    @Mixin
    private ReportOptions files = new ReportOptions();

    @Parameters(paramLabel = "SCENARIO|FILE", description = "The name of a shipped scenario, or a scenario file.")
    private String nameOrFile = "";

    @Mixin
    private SetOption set = new SetOption();

    @Option(names = "--as-planned", description = "Sends the scenario's workload, and carries out its faults.")
    private boolean isAsPlanned;

    @Option(
            names = "--with-network",
            description =
                    "Gives datagrams the scenario's loss, latency and duplicates. A --set of the network implies this option, and so do faults of links with --as-planned.")
    private boolean isNetworkAsked;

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
        LivePlan plan = isAsPlanned ? asPlanned(reading) : plan(reading);
        ImmutableList<String> unchecked = plan.checksOfFaults(scenario);
        if (!unchecked.isEmpty()) {
            ImmutableList<String> values = ImmutableList.<String>builder()
                    .addAll(set.values())
                    .add("expect=" + plan.checksWithoutFaults(scenario))
                    .build();
            plan = plan(source.valid(
                    source.readLive(nameOrFile, new Overrides(values, options.givenSeed(), console.environment()))));
        }
        LiveSession session = new LiveSession(console, options, files);
        if (!isAsPlanned
                && LivePlan.hasFaultsOrWorkload(scenario)
                && UnsupportedFaults.in(reading).isEmpty()) {
            session.suggest(console.call().with(argumentsAsPlanned()));
        }
        ScenarioChanges changes = new ScenarioChanges(
                OptionValues.overrides(console, set.values(), options.givenSeed(), Optional.empty()),
                unchecked,
                reading.setAside());
        return session.ofUsersScenario(changes).note(ignored(plan, scenario)).run(plan, atMost);
    }

    private LivePlan plan(ParseResult reading) {
        boolean needsNetwork = isNetworkAsked
                || set.values().stream()
                        .anyMatch(value -> SETTING_OF_NETWORK.matcher(value).lookingAt())
                || (isAsPlanned && LivePlan.hasFaultsOfNetwork(reading.orThrow()));
        return needsNetwork ? LivePlan.of(reading).withNetwork() : LivePlan.of(reading);
    }

    private LivePlan asPlanned(ParseResult reading) {
        ImmutableList<Diagnostic> problems = UnsupportedFaults.in(reading);
        if (!problems.isEmpty()) {
            console.err()
                    .print(DiagnosticFormatter.of(
                            problems, "problem", console.screen().width()));
            throw new UsageException("");
        }
        LivePlan plan = plan(reading).asPlanned();
        WarmUp.rehearse(plan, console.algorithms(), copy -> Narration.unseen(copy, console));
        return plan;
    }

    private ImmutableList<String> argumentsAsPlanned() {
        ImmutableList.Builder<String> arguments =
                ImmutableList.<String>builder().add("live", "run", nameOrFile);
        set.values().forEach(value -> arguments.add("--set", value));
        options.givenSeed().ifPresent(seed -> arguments.add("--seed", seed));
        if (isNetworkAsked) {
            arguments.add("--with-network");
        }
        return arguments.add("--as-planned").build();
    }

    /** The parts of a scenario that have no effect in this run. */
    private String ignored(LivePlan plan, Scenario scenario) {
        return (plan.hasNetwork()
                        ? "datagrams pass through the scenario's network and then through real sockets, with the real clock"
                        : "the real network and clocks are used: 'network' and 'clock' of the scenario have no effect")
                + (!isAsPlanned && LivePlan.hasFaultsOrWorkload(scenario)
                        ? ". Its faults and its workload are left out, unless you add --as-planned"
                        : "");
    }
}
