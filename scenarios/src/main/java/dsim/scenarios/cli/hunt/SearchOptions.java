package dsim.scenarios.cli.hunt;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.fault.FaultKind;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.hunt.shrink.Variations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// The options that say what the seeds of a hunt draw.
public final class SearchOptions {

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

    /// The edits that follow the user's other edits. Single keys of `chaos` among the other edits refine `--faults`.
    public ImmutableList<Edit> editsAfter(List<Edit> others) {
        ImmutableList.Builder<Edit> edits = ImmutableList.builder();
        faults.ifPresent(spec -> edits.add(Edit.set(chaos(spec)))
                .addAll(Iterables.filter(
                        others,
                        each -> each.author() == Edit.Author.USER && each.path().startsWith("chaos."))));
        if (storm) {
            edits.add(Edit.set("chaos.storm=true"));
        }
        return edits.build();
    }

    /// The override for an argument of `--faults`. A storm with other kinds keeps the nodes and times of the scenario.
    private String chaos(String spec) {
        if (spec.contains(":")) {
            return "chaos=" + (spec.startsWith("{") ? spec : "{" + spec + "}");
        }
        String kinds = spec.equals("all") ? "[]" : "[" + spec + "]";
        return storm ? "chaos.kinds=" + kinds : "chaos={kinds: " + kinds + "}";
    }

    /// Says how to get all kinds of faults into a storm. Without `--storm`, `--faults` would replace the storm of the
    /// file.
    public String wayToAllKinds() {
        if (faults.isPresent()) {
            return "add --set 'chaos.kinds=[]'";
        }
        return storm ? "add --faults all" : "add --storm --faults all";
    }

    /// Whether programs vary, and random faults aim at their messages.
    public boolean varies() {
        return !noVariations;
    }

    /// The scenario to search.
    ScenarioDraft draft(ParseResult reading) {
        return noVariations ? reading.draft().orElseThrow() : Variations.drawn(reading);
    }

    /// The arguments of this command again, with a storm.
    static ImmutableList<String> withStorm(List<String> arguments) {
        return with(arguments, "--storm");
    }

    /// The arguments of this command again, with other kinds of faults. Without a storm, `--faults` would drop the
    /// other keys of chaos.
    ImmutableList<String> withKinds(List<String> arguments, List<FaultKind> kinds) {
        String list = Joiner.on(',').join(kinds);
        List<String> kept = without(arguments, "--set", "chaos.kinds=");
        kept.remove("--brief"); // a terminal gets the short answer anyway
        return storm && faults.filter(spec -> spec.contains(":")).isEmpty()
                ? with(without(kept, "--faults", ""), "--faults", list)
                : with(kept, "--set", "chaos.kinds=[" + list + "]");
    }

    /// The arguments of this command again, with further arguments of `--set`.
    static ImmutableList<String> withSettings(List<String> arguments, List<String> settings) {
        return with(
                arguments,
                settings.stream().flatMap(each -> Stream.of("--set", each)).toArray(String[]::new));
    }

    private static ImmutableList<String> with(List<String> arguments, String... more) {
        List<String> words = new ArrayList<>(arguments);
        words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), List.of(more));
        return ImmutableList.copyOf(words);
    }

    /// Removes each use of an option whose value has this beginning.
    private static List<String> without(List<String> arguments, String option, String beginning) {
        List<String> kept = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i).equals(option)
                    && i + 1 < arguments.size()
                    && arguments.get(i + 1).startsWith(beginning)) {
                i++;
            } else if (!arguments.get(i).startsWith(option + "=" + beginning)) {
                kept.add(arguments.get(i));
            }
        }
        return kept;
    }
}
