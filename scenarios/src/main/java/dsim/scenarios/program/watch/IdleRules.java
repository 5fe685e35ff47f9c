package dsim.scenarios.program.watch;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dsim.node.Behaviour;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The rules of `watch:` that have matched nothing in a run.
public final class IdleRules {

    private record Rule(String group, WatchRule rule) {

        String noun() {
            return switch (rule.source()) {
                case LINE -> "line";
                case SENDS -> "sent message";
                case RECEIVES -> "received message";
            };
        }
    }

    private final Map<Rule, NearestLines> idle = new LinkedHashMap<>();
    private final Set<WatchRule> matched = new HashSet<>();

    /// Adds the rules of a group, before the run.
    public void add(String group, ProgramSettings config) {
        config.watch().forEach(rule -> idle.put(new Rule(group, rule), new NearestLines(rule.pattern(), 1)));
    }

    /// Groups may share a list of rules of which each uses a part, such as readers and writers.
    void onMatch(String group, WatchRule rule, ProgramSettings.Edition edition) {
        matched.add(rule);
        idle.keySet()
                .removeIf(each -> each.rule.equals(rule)
                        && (each.group.equals(group) || edition.has(Behaviour.RULES_MATCH_IN_ANY_GROUP)));
    }

    void onMiss(String group, WatchRule rule, String line) {
        Optional.ofNullable(idle.get(new Rule(group, rule))).ifPresent(nearest -> nearest.offer(line));
    }

    /// How many of the rules give a kind of fact that no other rule has given.
    public int indispensable() {
        Set<String> given =
                matched.stream().flatMap(rule -> rule.kinds().stream()).collect(ImmutableSet.toImmutableSet());
        return (int) idle.keySet().stream()
                .filter(each -> !given.containsAll(each.rule.kinds()))
                .count();
    }

    /// How many rules get a warning. A rule counts once for each of its groups.
    public int count() {
        return (int) reported().count();
    }

    /// Many runs lose no link, so a rule for `unlink` gets no warning.
    private Stream<Rule> reported() {
        return idle.keySet().stream()
                .filter(each -> !each.rule.values().keySet().equals(ImmutableSet.of(WatchRule.Key.UNLINK)));
    }

    /// One warning for each idle rule, which names all groups that share the rule.
    public ImmutableList<String> warnings() {
        Map<WatchRule, List<Rule>> uses =
                Multimaps.asMap(Multimaps.index(reported().toList(), Rule::rule));
        return uses.values().stream().map(this::warning).collect(ImmutableList.toImmutableList());
    }

    private String warning(List<Rule> uses) {
        Rule first = uses.getFirst();
        NearestLines nearest = new NearestLines(first.rule.pattern(), 1);
        uses.forEach(use -> nearest.offerAll(Objects.requireNonNull(idle.get(use))));
        return "the watch rule '" + first.rule.pattern() + "' matched no " + first.noun()
                + (uses.size() == 1 ? " of group " : " of groups ")
                + String.join(", ", Lists.transform(uses, Rule::group))
                + nearest.clause(first.noun());
    }
}
