package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.live.EndpointException;
import dsim.live.LiveSummary;
import dsim.scenarios.live.judge.LiveResult;
import dsim.scenarios.live.judge.ReachedPeers;
import dsim.scenarios.model.Group;
import dsim.trace.TraceEvent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// A client sends a line to a port, and the operating system decides what it reaches.
class PeerWatchIT {

    private record Knowing(Address peer) implements AdvisingObserver {
        @Override
        public void on(TraceEvent event) {}

        @Override
        public Optional<Peers> peers() {
            return Optional.of(new Peers(ImmutableSet.of(peer, Group.address("server")), Optional.of(Duration.ZERO)));
        }
    }

    /// The run also has a server with a client of its own, which must count neither as a peer nor as a caller.
    private static LiveRun open(int port) throws EndpointException {
        return LiveRuns.open("""
            stop: {at: 5min}
            nodes:
              server: {run: uppercase-server, params: {transport: tcp}}
              own: {run: uppercase-client, params: {transport: tcp}}
              client: {run: uppercase-client, params: {transport: tcp, server: '127.0.0.1:%d'}}
            """.formatted(port));
    }

    private static ReachedPeers runUntil(LiveRun run, int port, Predicate<ReachedPeers> isSettled) {
        PeerWatch watch = new PeerWatch(new Knowing(Address.of("127.0.0.1", port)), run.control(), run.addresses());
        stopWhen(isSettled, run, watch, 0);
        LiveResult result = run.listener(watch).carryOut(LiveRuns.PATIENCE);
        assertEquals(LiveSummary.Reason.STOPPED, result.end().reason());
        return watch.reach(result.run().virtualNanos()).orElseThrow();
    }

    @Test
    void countsAPeerThatRefuses() throws Exception {
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            ReachedPeers reach = runUntil(
                    open(closed.getLocalPort()),
                    closed.getLocalPort(),
                    now -> !now.failures().isEmpty());

            assertEquals(
                    new ReachedPeers(
                            1,
                            0,
                            ImmutableMultiset.of(DisconnectReason.REFUSED),
                            ImmutableMultiset.of(),
                            0,
                            false,
                            false,
                            true,
                            reach.listen()),
                    reach);
        }
    }

    @Test
    void noticesAPeerThatNeverConnectsBack() throws Exception {
        try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ReachedPeers reach = runUntil(open(peer.getLocalPort()), peer.getLocalPort(), now -> now.reached() > 0);

            assertEquals(
                    new ReachedPeers(
                            1, 1, ImmutableMultiset.of(), ImmutableMultiset.of(), 0, false, true, true, reach.listen()),
                    reach);
            assertEquals(2, reach.sentences(true).size(), "the counts and the advice");
        }
    }

    @Test
    void givesNoAdviceIfBothDirectionsWork() throws Exception {
        try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                LiveRun run = open(peer.getLocalPort())) {
            new Socket(
                            peer.getInetAddress(),
                            Objects.requireNonNull(run.addresses().get("server"))
                                    .port())
                    .close();

            PeerWatch watch = new PeerWatch(
                    new Knowing(Address.of("127.0.0.1", peer.getLocalPort())), run.control(), run.addresses());
            stopWhen(now -> now.reached() > 0 && now.wasReached(), run, watch, 0);
            LiveResult result = run.listener(watch).carryOut(LiveRuns.PATIENCE);
            ReachedPeers reach = watch.reach(result.run().virtualNanos()).orElseThrow();

            assertFalse(reach.isTroubled());

            assertEquals(1, reach.sentences(true).size(), "only the counts");
        }
    }

    private static void stopWhen(Predicate<ReachedPeers> isSettled, LiveRun run, PeerWatch watch, long nanos) {
        run.control().at(nanos, () -> {
            if (watch.reach(nanos).filter(isSettled).isPresent()) {
                run.stop();
            } else {
                stopWhen(isSettled, run, watch, nanos + 10_000_000);
            }
        });
    }
}
