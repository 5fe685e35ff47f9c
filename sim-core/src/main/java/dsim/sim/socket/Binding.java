package dsim.sim.socket;

import dsim.actor.Address;
import dsim.codec.Transport;

/// A socket that has a port.
final class Binding {

    final Host host;
    final int socket;
    final Transport.Kind kind;
    final Address local;
    final Host.Reuse reuse;
    final Host.Family family;
    boolean isListening;

    /// The buffer sizes of this socket, or of the connections that it accepts.
    SocketBuffers buffers = SocketBuffers.DEFAULT;

    KeepAlive.Options keepAlive = KeepAlive.Options.OFF;
    long userTimeoutNanos;

    /// The memory of the datagrams that it has not read.
    private int usedBytes;

    Binding(Host host, int socket, Transport.Kind kind, Address local, Host.Reuse reuse, Host.Family family) {
        this.host = host;
        this.socket = socket;
        this.kind = kind;
        this.local = local;
        this.reuse = reuse;
        this.family = family;
    }

    /// Takes room for a datagram, if there is enough. An empty buffer takes one of any size.
    boolean reserve(int datagramBytes) {
        int needed = SocketBuffers.memoryOf(datagramBytes);
        boolean fits = usedBytes == 0 || usedBytes + needed <= buffers.datagramBytes();
        usedBytes += fits ? needed : 0;
        return fits;
    }

    void release(int datagramBytes) {
        usedBytes -= SocketBuffers.memoryOf(datagramBytes);
    }

    boolean isWildcard() {
        return local.host().equals(Ipv4.ANY);
    }

    /// Whether it takes a datagram or a connection request that has reached its node under an address.
    boolean accepts(String ip) {
        boolean isAddressed = isWildcard() || local.host().equals(ip) || (isExternal(ip) && isExternal(local.host()));
        return isAddressed && (isListening || kind == Transport.Kind.DATAGRAM);
    }

    private static boolean isExternal(String ip) {
        return !Ipv4.isLoopback(ip) && !Ipv4.isGroup(ip);
    }

    boolean serves(Host.Family other) {
        return family == Host.Family.BOTH || (family == Host.Family.IPV4) == (other == Host.Family.IPV4);
    }

    /// Whether it keeps a later socket from binding the same port.
    boolean excludes(Binding later) {
        boolean overlaps = (isWildcard() || later.isWildcard() || local.equals(later.local))
                && (serves(later.family) || later.serves(family));
        boolean isShared = (reuse == Host.Reuse.PORT && later.reuse == Host.Reuse.PORT)
                || (reuse != Host.Reuse.NONE && later.reuse != Host.Reuse.NONE && !isListening);
        return overlaps && !isShared && reuse != Host.Reuse.IMPLICIT && host.sharesMachineWith(later.host);
    }

    /// The source address of what it sends to an address.
    Address source(Address to) {
        if (!isWildcard() && !Ipv4.isGroup(local.host())) {
            return local;
        }
        return Address.of(Ipv4.isLoopback(to.host()) ? Ipv4.LOOPBACK : host.ip(), local.port());
    }
}
