package dsim.scenarios.program.check;

import static dsim.algorithms.clocks.history.ClockAgreement.TOLERANCE_NANOS;
import static dsim.algorithms.clocks.history.ClockText.span;

import dsim.actor.Address;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramObservation.ConnectionStep;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The check `clocks-within-bound` among programs. It compares the first time that a client prints after an answer with
/// the clock of the node that has answered. Cristian's bound is half the round trip, minus the least latency.
final class RoundTrips {

    /// Many programs read their clocks in whole milliseconds.
    private static final long SLACK_NANOS = 2_000_000;

    /// How long dsim may delay a thread that it interrupts.
    private static final long INTERRUPTION_MAX_NANOS = 100_000_000;

    /// A printed time after an answer.
    ///
    /// @param tripNanos the longest round trip since the client's previous time
    /// @param withHandshakeNanos likewise, but with the time for connecting, which some programs count too
    /// @param slackNanos the part of the error that the printed digits, the client's drift and its delays may explain
    /// @param wasOffNanos the difference between the client's machine and the server, without its sign
    record Estimate(
            ClockReading time,
            ClockReading server,
            long tripNanos,
            long withHandshakeNanos,
            long slackNanos,
            long wasOffNanos) {

        long errorNanos() {
            return time.aheadOf(server);
        }

        long boundNanos(long leastLatencyNanos) {
            return Math.max(0, tripNanos / 2 - leastLatencyNanos);
        }

        /// Whether the time is right for a client that counts the handshake. That client adds about as much as a wrong
        /// client that adds the whole round trip, so the time cannot tell the two apart.
        boolean mayCountHandshake(long leastLatencyNanos) {
            return errorNanos() > 0 && errorNanos() <= withHandshakeNanos / 2 - leastLatencyNanos + slackNanos;
        }
    }

    /// The questions of one process since it last printed a time.
    private static final class Client {
        /// When the client began its latest connection; negative if it has printed a time since.
        private long connectingAt = -1;

        private long askedAt = -1;
        private boolean isAnswered;

        /// Whether the client has only connected. The round trip begins again if it then sends a request.
        private boolean hasOnlyConnected;

        private long pausedAt;

        /// Pauses and thread switches lengthen the round trip that the client measures, or delay its line.
        private long heldUpNanos;

        private long tripNanos;
        private long withHandshakeNanos;
        private Optional<ClockReading> server = Optional.empty();
        private Optional<ClockReading> machineAtAnswer = Optional.empty();

        void ask(long nowNanos) {
            if (isAnswered || hasOnlyConnected || askedAt < 0) {
                askedAt = nowNanos;
                isAnswered = false;
                hasOnlyConnected = false;
            }
        }

        /// An answer may arrive in parts. Its last part ends the round trip.
        void answer(long nowNanos) {
            tripNanos = Math.max(tripNanos, nowNanos - askedAt);
            withHandshakeNanos = Math.max(withHandshakeNanos, nowNanos - (connectingAt < 0 ? askedAt : connectingAt));
            isAnswered = true;
        }
    }

    private final ProgramClocks clocks;
    private final Map<String, Client> clients = new HashMap<>();
    private final Set<String> connecting = new HashSet<>();

    /// The pairs of a client and its server. The client is the node that connects, or else sends first.
    private final Set<List<String>> asking = new HashSet<>();

    private final Set<String> servers = new HashSet<>();
    private final Map<String, Estimate> latest = new HashMap<>();

    private final List<Estimate> unjudged = new ArrayList<>();
    private Optional<Finding> violation = Optional.empty();
    private Optional<String> doubt = Optional.empty();
    private boolean wasAnyClockWrong;
    private long cases;
    private long worstNanos;

    RoundTrips(ProgramClocks clocks) {
        this.clocks = clocks;
    }

    /// The least time that a message needs on any of the links.
    static long leastLatencyNanos(List<Link> links) {
        return links.stream().mapToLong(link -> least(link.latency())).min().orElse(0);
    }

    private static long least(Latency latency) {
        return switch (latency) {
            case Latency.Constant constant -> constant.latencyNanos();
            case Latency.Uniform uniform -> uniform.minNanos();
            case Latency.Exponential exponential -> exponential.minNanos();
            case Latency.Pareto pareto -> pareto.minNanos();
            case Latency.Empirical measured -> measured.sortedNanos().get(0);
            case Latency.Normal _, Latency.Lognormal _ -> 0;
        };
    }

    void on(TraceEvent event) {
        String node = event.node().host();
        String peer = event.peer().host();
        Client client = clients.computeIfAbsent(node, _ -> new Client());
        if (event.subject() instanceof ProgramObservation.Connection connection) {
            onConnection(node, client, connection.step(), event.timeNanos());
        } else if (event.kind() == TraceEvent.Kind.SEND) {
            onSend(node, peer, event.timeNanos());
        } else if (event.kind() == TraceEvent.Kind.DELIVER
                && client.askedAt >= 0
                && asking.contains(List.of(node, peer))) {
            client.answer(event.timeNanos());
            client.server = clocks.machineOf(peer).map(this::clockOfServer);
            client.machineAtAnswer = clocks.machineOf(node);
        } else if (event.subject() instanceof ProgramObservation.Preempted) {
            client.heldUpNanos += INTERRUPTION_MAX_NANOS;
        } else if (event.kind() == TraceEvent.Kind.PAUSE) {
            client.pausedAt = event.timeNanos();
        } else if (event.kind() == TraceEvent.Kind.RESUME) {
            client.heldUpNanos += event.timeNanos() - client.pausedAt;
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            clients.remove(node);
            latest.remove(node);
        }
    }

    private void onConnection(String node, Client client, ConnectionStep step, long nowNanos) {
        if (step != ConnectionStep.ENDED) {
            connecting.add(node);
            client.connectingAt = step == ConnectionStep.REQUESTED ? nowNanos : client.connectingAt;
            client.askedAt = nowNanos;
            client.isAnswered = false;
            client.hasOnlyConnected = true;
        } else if (client.server.isPresent() && client.isAnswered) {
            client.answer(nowNanos);
        }
    }

    private void onSend(String node, String peer, long nowNanos) {
        boolean isAnswer =
                asking.contains(List.of(peer, node)) || (connecting.contains(peer) && !connecting.contains(node));
        asking.add(isAnswer ? List.of(peer, node) : List.of(node, peer));
        servers.add(isAnswer ? node : peer);
        if (!isAnswer) {
            clients.computeIfAbsent(node, _ -> new Client()).ask(nowNanos);
        }
    }

    /// A server that prints another time than its machine's keeps a clock of its own.
    private ClockReading clockOfServer(ClockReading machine) {
        return clocks.timeOf(machine.node())
                .filter(time -> Math.abs(time.aheadOf(machine)) > time.unitNanos() + TOLERANCE_NANOS)
                .orElse(machine);
    }

    void onTime(ClockReading time) {
        Client client = clients.get(time.node());
        if (client == null || client.server.isEmpty()) {
            return;
        }
        ClockReading server = client.server.get();
        long driftNanos = client.machineAtAnswer
                .flatMap(then -> clocks.machineOf(time.node()).map(then::aheadOf))
                .orElse(0L);
        Estimate estimate = new Estimate(
                time,
                server,
                client.tripNanos,
                client.withHandshakeNanos,
                time.unitNanos() + server.unitNanos() + Math.abs(driftNanos) + client.heldUpNanos + SLACK_NANOS,
                Math.abs(ClockReading.onDial(clocks.unsetAheadNanos(time.node()) - server.aheadNanos())));
        latest.put(time.node(), estimate);
        unjudged.add(estimate);
        client.server = Optional.empty();
        client.connectingAt = -1;
        client.heldUpNanos = 0;
        client.tripNanos = 0;
        client.withHandshakeNanos = 0;
    }

    /// The last estimate of a node.
    Optional<Estimate> of(String node) {
        return Optional.ofNullable(latest.get(node));
    }

    private void judge(Estimate estimate, long leastLatencyNanos) {
        long error = estimate.errorNanos();
        long bound = estimate.boundNanos(leastLatencyNanos);
        boolean isBeyondBound = Math.abs(error) > bound + estimate.slackNanos;
        String server = estimate.server.node();
        if (isBeyondBound && estimate.mayCountHandshake(leastLatencyNanos)) {
            doubt = doubt.or(() -> Optional.of(
                    estimate.time.quotation() + " is " + ClockReading.relation(error) + " the clock of " + server
                            + ": the client adds more than half the round trip, or counts the time for connecting"));
        } else if (isBeyondBound && violation.isEmpty()) {
            boolean isFarOff = Math.abs(error) > 2 * estimate.withHandshakeNanos + estimate.slackNanos;
            violation = Optional.of(Finding.fail(
                    cases + 1,
                    estimate.time.quotation() + " is " + ClockReading.relation(error) + " the clock of "
                            + server + ", but its round trip of " + span(estimate.tripNanos) + " allows only "
                            + span(bound)
                            + (isFarOff
                                    ? ". If " + server
                                            + " invents its time, give it a rule with 'clock' too, for a line or for the message that it sends"
                                    : ""),
                    estimate.time.event()));
        }
        boolean wasWrong = estimate.wasOffNanos > estimate.withHandshakeNanos + estimate.slackNanos;
        wasAnyClockWrong |= wasWrong;
        cases += wasWrong && estimate.tripNanos / 2 > estimate.slackNanos ? 1 : 0;
        worstNanos = Math.max(worstNanos, Math.abs(error));
    }

    /// The finding on all estimates so far.
    ///
    /// @param expected the nodes that must have printed a time after an answer, unless they are servers
    Finding finding(Set<Address> expected, long leastLatencyNanos) {
        unjudged.forEach(estimate -> judge(estimate, leastLatencyNanos));
        unjudged.clear();
        Optional<String> unanswered = expected.stream()
                .map(Address::host)
                .filter(node -> !latest.containsKey(node) && !servers.contains(node))
                .findFirst();
        if (violation.isPresent()) {
            return violation.get();
        } else if (doubt.isPresent()) {
            return Finding.vacuous(
                    Math.max(1, cases),
                    doubt.get(),
                    "Connect first, measure from the request to the answer, and add half of that time");
        } else if (unanswered.isPresent() || (latest.isEmpty() && cases == 0)) {
            return Finding.vacuous(
                    Math.max(1, cases),
                    unanswered.map(node -> node + " has printed no").orElse("no client has printed a")
                            + " time after an answer",
                    "Let each client print its time when the server has answered");
        } else if (!wasAnyClockWrong) {
            return Finding.vacuous(latest.size(), "no client's clock was wrong", ProgramClocks.WRONG_CLOCKS);
        } else if (cases == 0) {
            return Finding.vacuous(
                    latest.size(),
                    "half the round trip is too short to show in the printed times",
                    "Add 'network: {latency: 100ms}', and print milliseconds");
        }
        return Finding.pass(cases, "the printed times are at most " + span(worstNanos) + " from the server's clock");
    }
}
