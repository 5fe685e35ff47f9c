package dsim.scenarios.hunt.shrink;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ListMultimap;
import dsim.actor.Address;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.Variation;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lets the seed vary what a scenario leaves open about its programs, and finds the part of it that a failure needs.
public final class Variations {

    private static final ImmutableList<String> KINDS_OF_WRITES = ImmutableList.of("merged", "split");

    private static final String RARE_SPLIT = "TCP allows a split, but it is rare for a small write (under 1 KB).";

    private static final String READS = "reads";

    /// A race needs a few lines. If a failure needs each quarter of all lines, the switches only happen to shift its
    /// timing.
    private static final int PARTS_OF_LINES_MAX = 4;

    /// A key of a group.
    record Setting(String group, Variation variation) {

        Optional<Tree> in(ScenarioDraft draft) {
            return draft.get("nodes", group, variation.key());
        }

        ScenarioDraft set(ScenarioDraft draft, String yaml) {
            return draft.with("nodes." + group + "." + variation.key(), yaml);
        }

        Optional<Tree> libraries(ScenarioDraft draft) {
            return draft.get("nodes", group, variation.key(), "in");
        }

        boolean isDrawn(ScenarioDraft draft) {
            return in(draft).map(FlowText::of).equals(Optional.of(variation.drawn()));
        }
    }

    private Variations() {}

    private static List<Setting> settings(Scenario scenario) {
        return scenario.groups().stream()
                .filter(Group::runsPrograms)
                .flatMap(group -> Stream.of(Variation.values())
                        .filter(each ->
                                each.concerns((ProgramSettings) group.program().config()))
                        .map(each -> new Setting(group.name(), each)))
                .toList();
    }

    /// The scenario with each variation left to the seed, except where a group has the key already.
    public static ScenarioDraft drawn(ParseResult reading) {
        return drawn(
                reading.draft().orElseThrow(), reading.orThrow(), EnumSet.allOf(Variation.class), ImmutableSet.of());
    }

    /// The draft of a scenario with some variations left to the seed.
    ///
    /// @param exempt the groups that do not vary, and that get the writes of others whole
    public static ScenarioDraft drawn(
            ScenarioDraft plain, Scenario scenario, Set<Variation> variations, Set<String> exempt) {
        ScenarioDraft draft = plain;
        for (Setting setting : settings(scenario)) {
            if (!variations.contains(setting.variation)) {
                continue;
            }
            if (!exempt.contains(setting.group) && setting.in(draft).isEmpty()) {
                draft = setting.set(draft, setting.variation.drawn());
            } else if (exempt.contains(setting.group)
                    && setting.variation == Variation.WRITES
                    && draft.get("nodes", setting.group, READS).isEmpty()) {
                draft = draft.with("nodes." + setting.group + "." + READS, "whole");
            }
        }
        return draft;
    }

    /// The draft of a scenario without any variation.
    static ScenarioDraft without(ScenarioDraft draft, Scenario scenario) {
        return without(draft, settings(scenario));
    }

    private static ScenarioDraft without(ScenarioDraft draft, Collection<Setting> settings) {
        ScenarioDraft plain = draft;
        for (Setting setting : settings) {
            plain = setting.in(plain).isPresent() ? setting.set(plain, "") : plain;
        }
        return plain;
    }

    /// Removes the variations that a failure does not need, and makes the others specific.
    ///
    /// @param best the smallest failing scenario so far
    /// @param fails tries a smaller one
    static void shrink(Supplier<ScenarioShrinker.Failing> best, Predicate<ScenarioDraft> fails) {
        ScenarioDraft all = best.get().draft();
        List<Setting> given = settings(best.get().result().scenario()).stream()
                .filter(each -> each.in(all).isPresent())
                .toList();
        ImmutableList<Setting> needed = ListMinimizer.minimal(
                given,
                left -> fails.test(without(
                        all, given.stream().filter(each -> !left.contains(each)).toList())));
        for (Setting setting : needed) {
            ScenarioDraft draft = best.get().draft();
            if (setting.variation == Variation.WRITES && setting.isDrawn(draft)) {
                for (String kind : KINDS_OF_WRITES) {
                    if (fails.test(setting.set(draft, kind))) {
                        break;
                    }
                }
            } else if (setting.variation == Variation.SWITCHES) {
                Predicate<ImmutableList<String>> areEnough = some ->
                        !some.isEmpty() && fails.test(setting.set(draft, onlyAt(some, setting.libraries(draft))));
                ImmutableList<String> lines = switchLines(best.get(), setting.group);
                if (areEnough.test(lines)) {
                    ListMinimizer.reduced(lines, areEnough, PARTS_OF_LINES_MAX);
                }
            }
        }
    }

    private static String onlyAt(List<String> lines, Optional<Tree> libraries) {
        return lines.stream().map(line -> FlowText.scalar(line, true)).collect(Collectors.joining(", ", "{at: [", "]"))
                + libraries.map(names -> ", in: " + FlowText.of(names)).orElse("") + "}";
    }

    /// The lines at which threads of a group were stopped before the failure.
    private static ImmutableList<String> switchLines(ScenarioShrinker.Failing failing, String group) {
        Scenario scenario = failing.result().scenario();
        List<Address> nodes = scenario.nodes(each -> each.name().equals(group)).toList();
        Set<String> lines = new LinkedHashSet<>();
        ScenarioRun.evaluate(scenario, event -> {
            if (event.subject() instanceof ProgramObservation.Preempted preempted
                    && nodes.contains(event.node())
                    && event.timeNanos() <= failing.failure().atNanos()) {
                lines.add(preempted.place());
            }
        });
        return ImmutableList.copyOf(lines);
    }

    /// Whether a failing scenario splits or merges the writes of any group.
    public static boolean changesWrites(ScenarioShrinker.Failing failing) {
        return ProgramSettings.anyIn(failing.result().scenario(), program -> program.varies(Variation.WRITES));
    }

    /// The arguments of `--set` with which the writes of all groups arrive whole.
    public static List<String> wholeWrites(Scenario scenario) {
        return scenario.groups().stream()
                .filter(Group::runsPrograms)
                .map(group -> "nodes." + group.name() + "." + Variation.WRITES.key() + "=whole")
                .toList();
    }

    /// Explains each chosen variation of a failing scenario in one sentence, for all the groups that have it.
    static ImmutableList<String> explained(ScenarioShrinker.Failing failing, Predicate<Variation> isChosen) {
        Map<String, Tree> values = new LinkedHashMap<>();
        ListMultimap<String, String> groups = ArrayListMultimap.create();
        for (Setting setting : settings(failing.result().scenario())) {
            Optional<Tree> value = setting.in(failing.draft());
            if (value.isPresent() && isChosen.test(setting.variation)) {
                String text = FlowText.of(value.get());
                values.put(text, value.get());
                groups.put(text, setting.group);
            }
        }
        return values.entrySet().stream()
                .flatMap(value -> explained(groups.get(value.getKey()), value.getValue()).stream())
                .collect(ImmutableList.toImmutableList());
    }

    private static Optional<String> explained(List<String> groups, Tree value) {
        String group = (groups.size() == 1 ? "group " : "groups ") + String.join(", ", groups);
        if (value instanceof Tree.Mapping lines) {
            return lines.value("at")
                    .map(at -> "In " + group + ", another thread runs at "
                            + ((Tree.Listing) at)
                                    .items().stream()
                                            .map(line -> ((Tree.Leaf) line).text())
                                            .collect(Collectors.joining(", "))
                            + ".")
                    .or(() -> Optional.of("In " + group + ", threads switch at lines that the seed draws."));
        }

        return switch (FlowText.of(value)) {
            case "anywhere" -> Optional.of("In " + group + ", programs are interrupted at lines that the seed draws.");
            case "own" ->
                Optional.of("In " + group + ", each process has its own hashes, which can change the order of sets.");
            case "merged" -> Optional.of("Two writes of " + group + " arrive in one recv, which TCP allows.");
            case "split" -> Optional.of("A write of " + group + " arrives in two parts. " + RARE_SPLIT);
            case "random" -> Optional.of("In " + group + ", any TCP writes may merge or split. " + RARE_SPLIT);
            default -> Optional.empty();
        };
    }
}
