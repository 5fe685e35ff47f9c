package dsim.live;

import dsim.actor.Address;

/// Warns once if a node is addressed by a host name. Actors see IP addresses, so an actor that compares addresses would
/// fail silently.
final class HostNames {

    private volatile boolean isSilent;

    void silence() {
        isSilent = true;
    }

    /// Looks at an address at which a node listens, or to which a listening node sends.
    void onUsed(Address address) {
        if (!isSilent && Resolver.literal(address).isEmpty()) {
            isSilent = true;
            System.getLogger(LiveHost.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            address
                                    + " contains a host name, but self() and the sender of a message contain IP addresses, so they do not equal it."
                                    + " If your actor compares addresses, list IP addresses: InetAddress.getByName(name).getHostAddress() finds them.");
        }
    }
}
