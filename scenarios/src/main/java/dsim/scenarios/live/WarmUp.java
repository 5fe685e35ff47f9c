package dsim.scenarios.live;

import dsim.actor.Address;
import dsim.algorithm.node.NodeOutput;
import dsim.live.EndpointException;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/// Runs a copy of the nodes for a moment, so that the real run does not wait for class loading.
public final class WarmUp {

    private static final Duration AT_MOST = Duration.ofSeconds(2);

    private static final long LOOK_EVERY_NANOS = Duration.ofMillis(2).toNanos();
    private static final int REHEARSAL_LOOKS = 120;

    /// The request is repeated, so that Java compiles the code that handles it.
    private static final int LOOKS_PER_REQUEST = 8;

    private WarmUp() {}

    /// Rehearses the start and the first request of a plan, whose checks may allow less time than the first message of
    /// a new process takes. Does nothing if the nodes talk to other programs, which would see the rehearsal.
    public static void rehearse(LivePlan plan, AlgorithmRegistry registry, Function<Scenario, TraceSink> listener) {
        if (plan.simulated(registry).isEmpty()) {
            return;
        }
        try (LiveRun copy = LiveRun.open(plan, registry, Optional.empty(), "")) {
            copy.listener(_ -> NodeOutput.silenceThread()); // each host has a thread of its own
            copy.listener(listener.apply(copy.scenario()));
            copy.control().at(0, () -> stopAfter(REHEARSAL_LOOKS, copy));
            copy.carryOut(Optional.empty());
        } catch (EndpointException _) {
            // the real run reports this error
        }
    }

    /// Counts turns of the host instead of time, so that the rehearsal gets equally far on a busy machine.
    private static void stopAfter(int looks, LiveRun copy) {
        if (looks % LOOKS_PER_REQUEST == 0) {
            copy.sendFirstRequest();
        }
        copy.control()
                .at(
                        copy.control().nanos() + LOOK_EVERY_NANOS,
                        looks == 0 ? copy::stop : () -> stopAfter(looks - 1, copy));
    }

    /// Sends one request to a copy of a server, in the background.
    ///
    /// @param plan without listen addresses
    /// @param server the name of the node that gets the request
    public static void start(LivePlan plan, AlgorithmRegistry registry, String server, byte[] request) {
        Thread thread = new Thread(() -> run(plan, registry, server, request), "dsim-warm-up");
        thread.setDaemon(true);
        thread.start();
    }

    private static void run(LivePlan plan, AlgorithmRegistry registry, String server, byte[] request) {
        try (LiveRun copy = LiveRun.open(plan, registry, Optional.empty(), "")) {
            Address address = Objects.requireNonNull(copy.addresses().get(server));
            try (Socket client = new Socket(address.host(), address.port())) {
                client.getOutputStream().write(request);
                copy.listener(event -> {
                    if (event.kind() == TraceEvent.Kind.SEND) {
                        copy.stop();
                    }
                });
                copy.carryOut(Optional.of(AT_MOST));
            }
        } catch (EndpointException | IOException _) {
            // nothing is lost: the first answer takes longer
        }
    }
}
