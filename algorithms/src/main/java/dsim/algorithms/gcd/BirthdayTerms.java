package dsim.algorithms.gcd;

import dsim.actor.Address;
import dsim.algorithm.Deployment.NodeGroup;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.gcd.protocol.GcdBullyConfig;
import dsim.algorithms.gcd.protocol.GcdServer;
import dsim.algorithms.lab.Terms;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Lets the circle of each student show the days to the birthday, which decide the election.
final class BirthdayTerms implements Terms {
    private final Map<Address, Long> days = new HashMap<>();

    /// The terms of a run; empty unless it consists of Bully and its GCD, so that a mixed run keeps the terms of its
    /// other lab.
    static Optional<Terms> of(List<NodeGroup<?>> groups) {
        return groups.stream()
                        .map(NodeGroup::config)
                        .allMatch(config -> config instanceof GcdBullyConfig || config instanceof GcdServer.Config)
                ? Optional.of(new BirthdayTerms())
                : Optional.empty();
    }

    @Override
    public Optional<List<String>> steps(TraceEvent event) {
        if (event.subject() instanceof Joined joined) {
            days.put(event.node(), joined.self().days());
        }
        return Optional.empty();
    }

    @Override
    public Optional<String> identifierOf(Address node) {
        return Optional.ofNullable(days.get(node)).map(String::valueOf);
    }
}
