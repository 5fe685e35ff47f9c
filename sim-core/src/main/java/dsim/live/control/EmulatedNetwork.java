package dsim.live.control;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ContiguousSet;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ListMultimap;
import dsim.actor.Address;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.AimedLinkFault;
import dsim.fault.plan.FaultEffectText;
import dsim.fault.plan.Targets;
import dsim.network.DeliveryTimes;
import dsim.network.Network;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.trace.MessageIdentity;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/// Lets the simulator's [Network] decide the fate of the datagrams between the nodes of a live host, and applies the
/// faults of links and of single messages to that network. The decisions depend only on the seed and on the steps of
/// the run, so a replay repeats them.
public final class EmulatedNetwork {

    /// Receives the beginning or the end of a fault, with the [nodes][AimedLinkFault#parts] that the fault has hit.
    @FunctionalInterface
    public interface FaultListener {
        void on(TraceEvent.Kind kind, FaultSchedule.Entry fault, ImmutableList<ImmutableList<Address>> parts);
    }

    /// A fault that has begun, with the network's handle of the fault.
    private record Begun(long atNanos, int handle, ImmutableList<ImmutableList<Address>> parts) {}

    /// A fault `heal` that has happened, with the number of cuts that it has ended.
    private record Healed(long atNanos, int cuts) {}

    private final Network network;
    private final StreamKey messageIds;
    private final ImmutableMap<Address, Address> names;
    private final Map<Address, Integer> indexes = new HashMap<>();
    private final ImmutableList<FaultSchedule.Entry> faults;
    private final Targets targets;
    private final MessageIdentity.Counter messages = new MessageIdentity.Counter();

    // These collections identify a fault by its position in the schedule.
    private final ListMultimap<MessageIdentity, Integer> faultsOfMessages = ArrayListMultimap.create();
    private final Map<Integer, Begun> begun = new HashMap<>();
    private final Map<Integer, Begun> inForce = new TreeMap<>();
    private final Map<Integer, Healed> healed = new HashMap<>();

    /// Creates the network of one run.
    ///
    /// @param names the simulated addresses of the nodes by their real addresses, in the order of the network's indexes
    public EmulatedNetwork(
            Seed seed,
            Network.Builder network,
            ImmutableMap<Address, Address> names,
            FaultSchedule faults,
            Targets targets) {
        this.network = network.build(StreamKey.of(seed, "network"));
        this.messageIds = StreamKey.of(seed, "live messages");
        this.names = names;
        this.faults = faults.entries();
        this.targets = targets;
        names.values().forEach(name -> indexes.put(name, indexes.size()));
        for (int position : ContiguousSet.closedOpen(0, this.faults.size())) {
            this.faults
                    .get(position)
                    .fault()
                    .singleMessage()
                    .ifPresent(message -> faultsOfMessages.put(message, position));
        }
    }

    private int indexOf(Address name) {
        return Objects.requireNonNull(indexes.get(name));
    }

    /// When the copies of a datagram between two real addresses arrive; empty if the receiver is another program.
    public Optional<DeliveryTimes> route(
            Address from, Address to, Object message, int bytes, long nowNanos, FaultListener listener) {
        Address sender = names.get(from);
        Address receiver = names.get(to);
        if (sender == null || receiver == null) {
            return Optional.empty();
        }
        MessageIdentity identity = messages.next(sender, receiver, message);
        long id = messageIds
                .with(sender.key())
                .with(receiver.key())
                .with(identity.type())
                .at(identity.number());
        DeliveryTimes times = new DeliveryTimes();
        faultsOfMessages.get(identity).forEach(position -> begin(position, nowNanos, listener));
        network.route(indexOf(sender), indexOf(receiver), nowNanos, id, bytes, times);
        faultsOfMessages.get(identity).forEach(this::lift);
        return Optional.of(times);
    }

    /// Whether the fault at a position of the schedule acts on the network, and not on nodes.
    public boolean carriesOut(int position) {
        return faults.get(position).fault().kind().scope() != FaultKind.Scope.NODES;
    }

    /// Begins a fault that the network [carries out][#carriesOut].
    public void begin(int position, long nowNanos, FaultListener listener) {
        FaultSchedule.Entry entry = faults.get(position);
        if (entry.fault().kind() == FaultKind.HEAL) {
            List<Integer> cuts = inForce.keySet().stream()
                    .filter(other -> faults.get(other).fault().kind().cuts())
                    .toList();
            healed.put(position, new Healed(nowNanos, cuts.size()));
            listener.on(TraceEvent.Kind.FAULT, entry, ImmutableList.of());
            cuts.forEach(cut -> end(cut, listener));
            return;
        }
        AimedLinkFault aimed = AimedLinkFault.of(
                entry.fault(), target -> targets.nodes(target, entry, Optional.empty()), this::indexOf);
        Begun fault = new Begun(nowNanos, network.begin(aimed.onNetwork(this::indexOf)), aimed.parts());
        begun.put(position, fault);
        inForce.put(position, fault);
        listener.on(TraceEvent.Kind.FAULT, entry, fault.parts());
    }

    /// Ends a fault, unless a heal has ended it already.
    public void end(int position, FaultListener listener) {
        lift(position).ifPresent(fault -> listener.on(TraceEvent.Kind.FAULT_END, faults.get(position), fault.parts()));
    }

    private Optional<Begun> lift(int position) {
        Optional<Begun> fault = Optional.ofNullable(inForce.remove(position));
        fault.ifPresent(it -> network.end(it.handle()));
        return fault;
    }

    /// What a fault has affected so far; empty if the network has not begun that fault.
    public Optional<FaultReport.Line> effect(int position) {
        Healed heal = healed.get(position);
        if (heal != null) {
            OptionalLong firedAt = heal.cuts() == 0 ? OptionalLong.empty() : OptionalLong.of(heal.atNanos());
            return Optional.of(line(position, heal.atNanos(), firedAt, heal.cuts(), ImmutableList.of()));
        }
        return Optional.ofNullable(begun.get(position))
                .map(it -> line(
                        position,
                        it.atNanos(),
                        network.firstEffectNanos(it.handle()),
                        network.affected(it.handle()),
                        it.parts()));
    }

    private FaultReport.Line line(
            int position,
            long begunAt,
            OptionalLong firedAt,
            long affected,
            ImmutableList<ImmutableList<Address>> parts) {
        FaultSchedule.Entry entry = faults.get(position);
        String effect = FaultEffectText.of(entry.fault(), affected, ImmutableList.of(), parts);
        return new FaultReport.Line(
                entry, OptionalLong.of(begunAt), firedAt, affected, effect, ImmutableList.of(), parts);
    }
}
