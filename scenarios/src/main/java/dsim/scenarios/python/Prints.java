package dsim.scenarios.python;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.CheckDefinition;
import dsim.algorithm.Deployment;
import dsim.algorithm.SharedAggregates;
import dsim.check.Condition;
import dsim.check.Trigger;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * The check {@code {prints: TEXT, node: NODES}}: one of the nodes has printed or logged a matching line.
 *
 * @param nodes empty: any node
 * @param isForbidden reverses the check
 * @param since a line counts only if it is printed after the latest trigger
 */
public record Prints(LinePattern pattern, ImmutableList<Address> nodes, boolean isForbidden, Optional<Trigger> since)
        implements BiFunction<Deployment<PythonConfig>, SharedAggregates, Condition> {

    public static final String DOC = "a program has printed a matching line; 'never-prints' is the opposite";

    /** The check as the expectations of a scenario hold it. */
    public CheckDefinition<PythonConfig> definition() {
        String where = nodes.isEmpty()
                ? ""
                : nodes.stream().map(Address::host).collect(Collectors.joining(" or ", " on ", ""));
        return new CheckDefinition<>((isForbidden ? "never-prints '" : "prints '") + pattern + "'" + where, DOC, this);
    }

    /** This check for an {@code eventually}, which earlier lines must not satisfy. */
    public Prints after(Trigger trigger) {
        return new Prints(pattern, nodes, isForbidden, Optional.of(trigger));
    }

    @Override
    public Condition apply(Deployment<PythonConfig> run, SharedAggregates shared) {
        return Condition.of(
                new FirstMatch(),
                match -> match.node.isPresent() != isForbidden,
                match -> match.node
                        .map(node -> node.host() + " printed '" + match.line + "'")
                        .orElse("no such line was printed"),
                match -> match.node.or(() -> nodes.stream().findFirst()));
    }

    private final class FirstMatch implements TraceSink {

        private Optional<Address> node = Optional.empty();
        private String line = "";

        @Override
        public void on(TraceEvent event) {
            if (event.subject() instanceof ProgramObservation.Printed printed) {
                onLine(event.node(), printed.line());
            } else if (event.subject() instanceof ProgramObservation.Logged logged) {
                onLine(event.node(), logged.line());
            } else if (since.isPresent() && since.get().isAt(event)) {
                node = Optional.empty();
            }
        }

        private void onLine(Address by, String text) {
            if (node.isEmpty() && (nodes.isEmpty() || nodes.contains(by)) && pattern.isIn(text)) {
                node = Optional.of(by);
                line = text;
            }
        }

        @Override
        public ImmutableSet<TraceEvent.Kind> kinds() {
            return STATE_CHANGES;
        }
    }
}
