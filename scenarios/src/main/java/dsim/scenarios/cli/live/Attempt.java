package dsim.scenarios.cli.live;

import dsim.actor.Address;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.scenarios.live.plan.LivePlan;
import java.util.Map;
import java.util.Optional;

/// One attempt of a live command. It decides whether and how the command tries again after a failure.
///
/// @param change what differs from the previous attempt; empty in the first attempt
/// @param listening the nodes' previous addresses. The nodes keep their ports, so that these are printed only once.
record Attempt(boolean mayChangeDialect, Optional<Change> change, Map<String, Address> listening) {

    /// A parameter's new value. Either the server has asked for it, or it is dsim's next guess at the dialect.
    record Change(String parameter, String value, boolean isGuess) {}

    static Attempt first(boolean mayChangeDialect) {
        return new Attempt(mayChangeDialect, Optional.empty(), Map.of());
    }

    boolean isFirst() {
        return change.isEmpty();
    }

    Optional<String> guessedDialect() {
        return change.filter(Change::isGuess).map(Change::value);
    }

    /// The attempt that follows if this attempt fails. The server may ask for a setting only once.
    Optional<Attempt> next(LiveObserver observer, Map<String, Address> addresses) {
        Optional<Change> wanted = Optional.empty();
        if (isFirst() && observer.retryWith().isPresent()) {
            String[] parts = observer.retryWith().get().split("=", 2);
            wanted = Optional.of(new Change(parts[0], parts[parts.length - 1], /* isGuess= */ false));
        } else if (mayChangeDialect && observer instanceof AdvisingObserver adviser) {
            wanted = adviser.nextDialect().map(dialect -> new Change("dialect", dialect, /* isGuess= */ true));
        }
        return wanted.map(next -> new Attempt(mayChangeDialect, Optional.of(next), addresses));
    }

    LivePlan atEarlierPorts(LivePlan planned) {
        LivePlan plan = planned;
        for (Map.Entry<String, Address> node : listening.entrySet()) {
            String name = node.getKey();
            int port = node.getValue().port();
            plan = plan.listening(name, Address.of(plan.listen(name).host(), port));
        }
        return plan;
    }
}
