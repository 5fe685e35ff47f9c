package dsim.algorithm.node;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.Observation;
import dsim.algorithm.NodeContext;
import dsim.check.Property;
import dsim.codec.Copies;
import dsim.random.Rng;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Stands between a user's node and its host. It lets the node act only in a handler and send only along links, and it
/// gives the host copies of mutable values.
final class GuardedContext<M> implements NodeContext<M> {

    private final NodeGroup group;
    private final Context<M, Object> host;
    private final int index;
    private final int id;
    private final List<Integer> adjacent;
    private final List<Address> neighbours;
    private boolean isLeading;

    /// Whether a handler is running. It stays true after a handler has thrown an exception.
    boolean isHandling;

    GuardedContext(NodeGroup group, Context<M, Object> host) {
        this.group = group;
        this.host = host;
        this.index = group.indexOf(host.self());
        this.id = group.context().identities().get(host.self()) instanceof NodeAlgorithm.Id(int given)
                ? given
                : index + 1;
        this.adjacent = group.context().neighbours().apply(index);
        this.neighbours = Collections.unmodifiableList(Lists.transform(adjacent, group.nodes()::get));
    }

    private Context<M, Object> host() {
        checkState(isHandling, "a check or a metric may only read fields; only a handler can act");
        return host;
    }

    private static <T> T copy(@Nullable T value, String role) {
        if (value == null) {
            throw new IllegalArgumentException("the " + role + " is null");
        }
        return Copies.of(value);
    }

    @Override
    public int index() {
        return index;
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public List<Address> nodes() {
        return group.nodes();
    }

    @Override
    public List<Address> neighbours() {
        return neighbours;
    }

    @Override
    public void send(@Nullable Address to, M message) {
        if (to == null) {
            throw new IllegalArgumentException("the address to send to is null");
        }
        int receiver = group.indexOf(to);
        if (receiver != index && !adjacent.contains(receiver)) {
            throw new IllegalArgumentException(
                    group.nameOf(to) + " is no neighbour of " + group.nameOf(self()) + " in this topology");
        }
        LoopGuard.countEvent();
        host().send(to, copy(message, "message"));
    }

    @Override
    public void decide(@Nullable Object value) {
        checkArgument(value != null, "the decision is null");
        host().emit(new Property.Decided("", FieldText.whole(group::nameOf).of(value)));
    }

    @Override
    public void setLeading(boolean leads) {
        Context<M, Object> acting = host();
        if (leads != isLeading) {
            isLeading = leads;
            acting.emit(leads ? new Leadership.Leads() : new Leadership.Resigns());
        }
    }

    @Override
    public void setTimer(Object timer, Duration delay) {
        checkState(group.type().handlesTimers(), "a timer needs the method 'public void onTimer(Object timer)'");
        LoopGuard.countEvent();
        host().setTimer(copy(timer, "timer"), delay);
    }

    @Override
    public void cancelTimer(Object timer) {
        host().cancelTimer(copy(timer, "timer"));
    }

    @Override
    public void persist(Object state) {
        checkState(group.type().persistentFields().isEmpty(), "use either @Persistent fields or persist, not both");
        host().persist(copy(state, "state"));
    }

    @Override
    public Optional<Object> restoredState() {
        return host().restoredState().map(Copies::of);
    }

    @Override
    public void emit(Observation observation) {
        host().emit(copy(observation, "observation"));
    }

    @Override
    public Address self() {
        return group.nodes().get(index);
    }

    @Override
    public Instant now() {
        return host().now();
    }

    @Override
    public Duration uptime() {
        return host().uptime();
    }

    @Override
    public Rng random(String purpose) {
        return host().random(purpose);
    }

    @Override
    public void close(Address peer) {
        host().close(peer);
    }

    @Override
    public void adjustClock(Duration by) {
        host().adjustClock(by);
    }

    @Override
    public long requestBase() {
        return host().requestBase();
    }
}
