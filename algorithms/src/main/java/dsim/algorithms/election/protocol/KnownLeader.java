package dsim.algorithms.election.protocol;

import dsim.actor.Context;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import java.util.Optional;

/// The leader that a node knows, if any. Changes are emitted as observations.
public final class KnownLeader {

    private final ProcessId self;
    private final Context<?, ?> context;
    private Optional<ProcessId> id = Optional.empty();

    public KnownLeader(ProcessId self, Context<?, ?> context) {
        this.self = self;
        this.context = context;
    }

    public Optional<ProcessId> id() {
        return id;
    }

    public boolean isSelf() {
        return id.isPresent() && id.get().equals(self);
    }

    /// Another node leads from now, or the node itself.
    public void accept(ProcessId leader) {
        if (!id.equals(Optional.of(leader))) {
            id = Optional.of(leader);
            context.emit(leader.equals(self) ? new BecameLeader(self) : new AcceptedLeader(leader));
        }
    }

    public void lose() {
        if (id.isPresent() && !isSelf()) {
            context.emit(new LeaderLost(id.get()));
        }
        forget();
    }

    /// An election begins: no leader is known until it ends.
    public void startElection() {
        forget();
        context.emit(new ElectionStarted());
    }

    /// No leader is known any more.
    public void forget() {
        id = Optional.empty();
    }
}
