package dsim.sim;

import dsim.actor.Address;

/// The router of actors in a run with programs. Only what they exchange with programs passes sockets. All else travels
/// as in a run without programs, so a program that takes no part changes nothing.
///
/// An added program can still change the events of actors in two ways. With a fixed latency per pair, the latencies
/// depend on each node's position in the scenario. And a Group Coordinator Daemon may accept only members at a local
/// address, which actors get only if the scenario also contains programs.
///
/// @param direct the router for the actors' kind of transport
record MixedRouter(Router direct, StreamRouter streams, SocketRouter sockets) implements Router {

    @Override
    public void send(SimNode from, Address to, Object message) {
        if (!streams.isConnected(from, to) && sockets.carries(from, to)) {
            sockets.send(from, to, message);
        } else {
            sockets.announce(from, message);
            direct.send(from, to, message);
        }
    }

    @Override
    public void connect(SimNode node, Address to, Object timer) {
        (sockets.carries(node, to) ? sockets : direct).connect(node, to, timer);
    }

    @Override
    public void close(SimNode node, Address peer) {
        direct.close(node, peer);
        sockets.close(node, peer);
    }

    @Override
    public void onCrash(SimNode node) {
        direct.onCrash(node);
        sockets.onCrash(node);
    }
}
