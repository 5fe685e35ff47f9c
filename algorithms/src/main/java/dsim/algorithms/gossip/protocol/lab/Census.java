package dsim.algorithms.gossip.protocol.lab;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.Observation;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.algorithms.gossip.protocol.Bootstrap;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;
import dsim.algorithms.gossip.wire.Dialect;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.algorithms.gossip.wire.LabMessage.DeadNode;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.PeerList;
import dsim.algorithms.gossip.wire.LabMessage.Register;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/// Asks all seeds of a network for their lists, with degrees if they have them. A seed sends its list only to a peer
/// that registers; so this node does, and then reports its own death.
public final class Census implements Actor<LabMessage, Census.Timer> {

    public record Config(
            Bootstrap bootstrap,

            @Param(value = "how long to wait for the seeds", byDefault = "3s", min = "1ms")
            Duration answerWithin) {}

    public enum Timer {
        ANSWER_TIMEOUT
    }

    /// The result of asking one seed.
    public sealed interface Answer extends Observation {

        Address seed();

        /// A seed has sent its list.
        ///
        /// @param hasDegrees whether the list contains degrees
        record Listed(Address seed, ImmutableList<PeerEntry> peers, boolean hasDegrees) implements Answer {}

        record Missing(Address seed) implements Answer {}
    }

    private final Config config;
    private final Context<LabMessage, Timer> context;

    /// The seeds that have not answered, with the dialect of the last question.
    private final Map<Address, Dialect> asked = new LinkedHashMap<>();

    public Census(GroupContext<Config> group, Context<LabMessage, Timer> context) {
        this.config = group.config();
        this.context = context;
    }

    @Override
    public void onStart() {
        config.bootstrap().seeds().forEach(seed -> ask(seed, Dialect.DEGREES));
        context.setTimer(Timer.ANSWER_TIMEOUT, config.answerWithin());
    }

    private void ask(Address seed, Dialect dialect) {
        asked.put(seed, dialect);
        context.send(seed, new Register(new Form(dialect, ""), context.self()));
    }

    @Override
    public void onMessage(Address seed, LabMessage message) {
        if (message instanceof PeerList list && asked.containsKey(seed)) {
            Form form = new Form(Objects.requireNonNull(asked.remove(seed)), "");
            context.close(seed);
            context.send(seed, new DeadNode(form, context.self(), "0", context.self()));
            context.close(seed);
            context.emit(new Answer.Listed(
                    seed,
                    list.peers().stream()
                            .filter(peer -> !peer.address().equals(context.self()))
                            .collect(ImmutableList.toImmutableList()),
                    list.hasDegrees()));
        }
    }

    @Override
    public void onDisconnect(Address seed, DisconnectReason reason) {
        context.close(seed);
        if (reason == DisconnectReason.CLOSED && asked.get(seed) == Dialect.DEGREES) {
            ask(seed, Dialect.HANDOUT); // the program does not understand a registration with a degree
        } else if (asked.remove(seed) != null) {
            context.emit(new Answer.Missing(seed));
        }
    }

    @Override
    public void onTimer(Timer timeout) {
        asked.keySet().forEach(seed -> context.emit(new Answer.Missing(seed)));
        asked.clear();
    }
}
