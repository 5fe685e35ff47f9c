package dsim.algorithms.gossip.protocol.lab;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.Liveness;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.Register;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/// Registers a [LabPeer] with more than half of the seeds, and turns to other seeds if some are down or silent.
final class SeedRegistration {
    private final LabPeer.Config config;
    private final Context<LabMessage, Liveness.Timer> context;
    private final Outbox outbox;

    /// All seeds, in the order in which they are asked.
    private final ImmutableList<Address> order;

    /// The seeds that have not answered yet.
    private final Set<Address> asked = new LinkedHashSet<>();

    /// The seeds that have refused a connection.
    private final Set<Address> unreachable = new HashSet<>();

    /// The seeds that list this peer.
    private final Set<Address> seeds = new LinkedHashSet<>();

    private int requests;

    SeedRegistration(LabPeer.Config config, Context<LabMessage, Liveness.Timer> context, Outbox outbox) {
        this.config = config;
        this.context = context;
        this.outbox = outbox;
        this.order = context.random("seeds").shuffled(config.bootstrap().seeds());
    }

    boolean isSeed(Address node) {
        return order.contains(node);
    }

    /// The seeds that list this peer, in the order of their answers.
    Iterable<Address> seeds() {
        return seeds;
    }

    boolean hasQuorum() {
        return seeds.size() >= config.bootstrap().quorum();
    }

    /// Registers with as many seeds as are missing. Seeds that have not answered come last.
    void register() {
        if (!asked.isEmpty()) {
            context.emit(new GossipObservation.SeedsUnresponsive(asked.size()));
            asked.clear();
        }
        for (int i = 0;
                i < order.size()
                        && seeds.size() + asked.size() < config.bootstrap().quorum();
                i++) {
            registerWithNext();
        }
        context.setTimer(LabPeer.Timer.SEED_TIMEOUT, config.detection().answerWithin());
    }

    private void registerWithNext() {
        Address seed = order.get(requests++ % order.size());
        if (!seeds.contains(seed) && asked.add(seed)) {
            if (!unreachable.contains(seed)) {
                context.emit(new LabObservation.Registering(seed));
            }
            outbox.finish(seed);
            outbox.send(seed, new Register(new Form(config.dialect(), ""), context.self()));
        }
    }

    void onUnreachable(Address seed) {
        if (unreachable.add(seed)) {
            context.emit(new LabObservation.SeedUnreachable(seed));
        }
        if (asked.remove(seed) && requests < order.size()) {
            registerWithNext();
        }
    }

    void onAnswer(Address seed) {
        outbox.finish(seed);
        asked.remove(seed);
        seeds.add(seed);
    }
}
