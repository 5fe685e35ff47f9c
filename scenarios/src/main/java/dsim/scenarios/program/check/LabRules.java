package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.program.WatchRule;
import java.util.Map;
import java.util.Optional;

/// Says how a user's program gets judged in each lab, whose own checks see only dsim's actors.
public final class LabRules {

    static final String CLOCKS_AGREE = "clocks-agree";
    static final String WITHIN_BOUND = "clocks-within-bound";
    static final String SUCCESSORS_RIGHT = "successors-right";

    /// The checks that programs share with a lab. They judge programs only if a rule gives this fact.
    private static final ImmutableMap<String, WatchRule.Key> FACTS = ImmutableMap.of(
            CLOCKS_AGREE, WatchRule.Key.CLOCK,
            WITHIN_BOUND, WatchRule.Key.CLOCK,
            SUCCESSORS_RIGHT, WatchRule.Key.SUCCESSOR);

    private static final String CLOCK_RULE = "{line: 'time is (.*)', clock: $1}";

    /// The advice for each lab, by a pattern for the names of its algorithms.
    private static final ImmutableMap<String, String> ADVICE = ImmutableMap.of(
            "berkeley.*",
            rule(CLOCK_RULE, CLOCKS_AGREE),
            "cristian|time-server",
            rule(CLOCK_RULE, WITHIN_BOUND),
            "chord.*",
            rule(
                    "{line: 'my id is (\\d+)', id: $1}, {line: 'finger (\\d+) -> (\\d+)', successor: $2, key: $1}",
                    SUCCESSORS_RIGHT),
            "bully|ring|chang-roberts|gcd-bully",
            rule("{line: 'Leader is (\\d+)', leader: $1}", "leader-agreed"),
            "gossip.*",
            rule("{line: 'received (\\S+)', deliver: $1}", "exactly-once"),
            "arbitrage|pricefeed",
            "To judge the cycles that your own subscriber prints, use the assignment that"
                    + " 'dsim new python lab --example assignment-forex' creates; see \"Test your own solution\" in arbitrage.md.");

    private LabRules() {}

    private static String rule(String rules, String check) {
        return "To judge your own program, give its group a rule such as watch: [" + rules + "], and expect {finally: "
                + check + "}.";
    }

    /// The fact without which a name means the lab's check, and not the check of programs.
    public static Optional<WatchRule.Key> factOf(String check) {
        return Optional.ofNullable(FACTS.get(check));
    }

    /// A sentence for a user whose programs cannot have this check of an algorithm.
    public static Optional<String> advice(String algorithm, String check) {
        String lab = check.equals(CLOCKS_AGREE) ? "berkeley" : algorithm; // Cristian's clients have that check too
        return ADVICE.entrySet().stream()
                .filter(each -> lab.matches(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
