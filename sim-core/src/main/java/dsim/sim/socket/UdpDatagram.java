package dsim.sim.socket;

import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.codec.Transport;
import dsim.network.DeliveryTimes;
import dsim.network.DropReason;
import dsim.random.Mix;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A datagram from its socket to its receivers. A broadcast or multicast is one message for each socket that has the
/// port.
record UdpDatagram(Binding sender, Address to, Object message, ByteString bytes) {

    private static final Transport.Kind UDP = Transport.Kind.DATAGRAM;
    private static final int REFUSAL_BYTES = 56;

    void send() {
        Hosts all = sender.host.all;
        if (Ipv4.isGroup(to.host())) {
            List<Binding> members = all.ports.accepting(UDP, to).toList();
            if (members.isEmpty()) {
                all.strays.onMissed(sender.host, to);
            }
            for (Binding member : members) {
                send(member.host, () -> Optional.of(member).filter(member.host::isOpen));
            }
        } else {
            all.route(sender.host, UDP, to)
                    .ifPresentOrElse(
                            host -> send(host, () -> all.ports.at(host, UDP, to, sender.family)), this::sendToNoNode);
        }
    }

    private Kernel kernel() {
        return sender.host.all.kernel;
    }

    private Packet packet(Address node) {
        return new Packet(kernel().nextId(sender.host.node, node), sender.host.node, node, message, bytes);
    }

    private void sendToNoNode() {
        sender.host.all.strays.onMissed(sender.host, to);
        Packet packet = packet(to);
        kernel().send(packet, () -> kernel().drop(packet, DropReason.NO_SUCH_NODE));
        if (sender.host.nameOf(to.host()).isPresent()) {
            refuse(packet, kernel().now() + Hosts.LOCAL_NANOS);
        }
    }

    private void send(Host receiver, Supplier<Optional<Binding>> socket) {
        Packet packet = packet(receiver.node);
        kernel().send(packet, () -> {
            DeliveryTimes times = kernel().routeDatagram(packet.from(), packet.to(), packet.id(), bytes.size());
            if (times.copies() == 0) {
                kernel().drop(packet, times.reason());
                return;
            }
            kernel().schedule(times.first(), receiver.node, packet.id(), () -> arrive(packet, receiver, socket.get()));
            if (times.copies() > 1) {
                Packet copy = packet.duplicate();
                kernel().trace(TraceEvent.Kind.DUPLICATE, packet, "");
                kernel().schedule(times.second(), receiver.node, copy.id(), () -> arrive(copy, receiver, socket.get()));
            }
        });
    }

    private void arrive(Packet packet, Host receiver, Optional<Binding> socket) {
        if (socket.isPresent()) {
            receiver.all.strays.onUsed(to);
            receiver.all.strays.onUsed(sender.source(to));
            if (receiver.limitsDatagrams && !socket.get().reserve(bytes.size())) {
                receiver.all.strays.onOverflow(socket.get());
                kernel().drop(packet, DropReason.QUEUE_FULL);
            } else {
                receiver.post(
                        new SocketEvent.Received(socket.get().socket, sender.source(to), to, bytes),
                        Optional.of(packet));
            }
            return;
        }
        receiver.all.strays.onMissed(sender.host, to);
        receiver.drop(packet);
        DeliveryTimes times = kernel().route(packet.to(), packet.from(), Mix.finish(packet.id()), REFUSAL_BYTES);
        if (times.copies() > 0) {
            refuse(packet, times.first());
        }
    }

    /// Answers with ICMP "port unreachable".
    private void refuse(Packet packet, long atNanos) {
        kernel().schedule(atNanos, packet.from(), packet.id(), () -> {
            if (sender.host.isOpen(sender)) {
                sender.host.post(new SocketEvent.Unreachable(sender.socket), Optional.empty());
            }
        });
    }
}
