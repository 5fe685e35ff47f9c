package dsim.scenarios.cli;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.hunt.Variations;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that say what the seeds of a hunt draw. */
final class SearchOptions {

    @Option(
            names = "--faults",
            paramLabel = "SPEC",
            description =
                    "Random faults: 'all', kinds such as crash,loss, or a value for 'chaos:' (default: the file's).")
    private Optional<String> faults = Optional.empty();

    @Option(names = "--storm", description = "Repeats a few random faults through each run, which finds more bugs.")
    private boolean storm;

    @Option(
            names = "--no-variations",
            description = "Does not vary the thread switches, TCP writes and hash() of programs,"
                    + " and does not aim faults at their messages.")
    private boolean noVariations;

    /** The overrides of the scenario, with the arguments of {@code --set}. */
    Overrides overrides(Console console, List<String> set) {
        Overrides overrides = new Overrides(ImmutableList.copyOf(set), Optional.of("1"), console.environment());
        Overrides withFaults =
                faults.map(spec -> overrides.withSet("chaos=" + chaos(spec))).orElse(overrides);
        return storm ? withFaults.withSet("chaos.storm=true") : withFaults;
    }

    /** The value of {@code chaos:} for an argument of {@code --faults}. */
    private static String chaos(String spec) {
        if (spec.contains(":")) {
            return spec.startsWith("{") ? spec : "{" + spec + "}";
        }
        return spec.equals("all") ? "{kinds: []}" : "{kinds: [" + spec + "]}";
    }

    /** Whether programs vary, and random faults aim at their messages. */
    boolean varies() {
        return !noVariations;
    }

    /** The scenario to search. */
    ScenarioDraft draft(ParseResult reading) {
        return noVariations ? reading.draft().orElseThrow() : Variations.drawn(reading);
    }
}
