import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.codec.RecordTransport;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Network;
import dsim.random.Seed;
import dsim.sim.Simulation;
import java.time.Duration;

/// Simulates requests and answers in dsim, over connections. The arguments are the number of clients and of requests
/// for each client. The output is the number of messages and the processor seconds of one simulation, after a warm-up
/// of the JVM.
public final class OnDsim {

    private static final int WARM_UP_RUNS = 15;

    /// One run is too short for the operating system's clock.
    private static final int MEASURED_RUNS = 10;

    private static final String TEXT = "a text of some forty characters, no more";
    private static final Address SERVER = Address.of("server", 1);

    record Message(int number, String text) {}

    enum NoTimer {
        NONE
    }

    private long sent;

    public static void main(String[] args) {
        int clients = Integer.parseInt(args[0]);
        int requests = Integer.parseInt(args[1]);
        for (int run = 0; run < WARM_UP_RUNS; run++) {
            new OnDsim().simulate(clients, requests);
        }
        double start = processorSeconds();
        long messages = 0;
        for (int run = 0; run < MEASURED_RUNS; run++) {
            messages += new OnDsim().simulate(clients, requests);
        }
        double seconds = processorSeconds() - start;
        System.out.println(messages / MEASURED_RUNS + " " + seconds / MEASURED_RUNS);
    }

    private static double processorSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    private long simulate(int clients, int requests) {
        Link link = Link.of(Latency.constant(Duration.ofMillis(10)));
        RecordTransport<Message> tcp = RecordTransport.stream(Message.class);
        Simulation.Builder plan = Simulation.with(Seed.of(1))
                .network(key -> Network.builder(clients + 1, link).build(key));
        for (int i = 0; i <= clients; i++) {
            Address address = i == 0 ? SERVER : Address.of("client" + i, 1);
            plan.node(address, (Context<Message, NoTimer> context) -> new Party(context, requests), tcp);
        }
        plan.build().runUntil(Duration.ofDays(1));
        return sent;
    }

    /// The server or a client.
    private final class Party implements Actor<Message, NoTimer> {

        private final Context<Message, NoTimer> context;
        private final boolean isServer;
        private final int requests;

        Party(Context<Message, NoTimer> context, int requests) {
            this.context = context;
            this.isServer = context.self().equals(SERVER);
            this.requests = requests;
        }

        @Override
        public void onStart() {
            if (!isServer) {
                send(SERVER, 1);
            }
        }

        @Override
        public void onMessage(Address from, Message message) {
            if (isServer) {
                send(from, message.number());
            } else if (message.number() < requests) {
                send(from, message.number() + 1);
            }
        }

        private void send(Address to, int number) {
            sent++;
            context.send(to, new Message(number, TEXT));
        }
    }
}
