package dsim.scenarios.run.judge;

import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.check.Property;
import dsim.document.WordList;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the running nodes that `agreement` or `same-order` has never heard from. A correct node need not decide or
/// deliver, so this is only a warning. But the node may also have reported a conflict in words that no rule matches.
final class SilentNodes implements StateSink {

    private static final int NAMES_MAX = 5;

    private final Check<?> check;
    private final WatchRule.Key fact;
    private final Set<Address> running = new HashSet<>();
    private final Set<Address> heard = new HashSet<>();

    private SilentNodes(Check<?> check, WatchRule.Key fact) {
        this.check = check;
        this.fact = fact;
    }

    /// Returns the sink for a check; empty if the check needs none.
    static Optional<SilentNodes> of(Check<?> check) {
        return switch (check.name()) {
            case "agreement" -> Optional.of(new SilentNodes(check, WatchRule.Key.DECIDE));
            case "same-order" -> Optional.of(new SilentNodes(check, WatchRule.Key.DELIVER));
            default -> Optional.empty();
        };
    }

    @Override
    public void on(TraceEvent event) {
        switch (event.kind()) {
            case START, RESUME -> running.add(event.node());
            case CRASH, PAUSE -> running.remove(event.node());
            default -> {
                if (isFact(event.subject())) {
                    heard.add(event.node());
                }
            }
        }
    }

    private boolean isFact(Object observation) {
        return fact == WatchRule.Key.DECIDE
                ? observation instanceof Property.Decided || observation instanceof Property.DecidedBy
                : observation instanceof Property.Delivered || observation instanceof Property.DeliveredBy;
    }

    /// Names the silent nodes. If all are silent, the check is vacuous and says so itself.
    Optional<String> warning(Scenario scenario) {
        List<Address> silent = scenario.nodes(this::shouldReport)
                .filter(node -> running.contains(node) && !heard.contains(node))
                .toList();
        if (silent.isEmpty() || heard.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("'" + check.name() + "' says nothing about "
                + WordList.abridged(Lists.transform(silent, Address::host), NAMES_MAX)
                + ", which never reported a " + (fact == WatchRule.Key.DECIDE ? "decision" : "delivery"));
    }

    private boolean shouldReport(Group group) {
        return group.program().config() instanceof ProgramSettings program
                ? program.has(fact)
                : group.addresses().stream().anyMatch(heard::contains);
    }
}
