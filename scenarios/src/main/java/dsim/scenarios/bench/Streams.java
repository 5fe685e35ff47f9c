package dsim.scenarios.bench;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.codec.RecordTransport;
import dsim.sim.Encoding;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.LongConsumer;

/// Requests over connections: each of N clients has a connection to the same server, and sends its next request when
/// the answer arrives. Messages are either encoded and decoded, or passed as objects. Latency is 1 ms + exponential
/// with mean 9 ms.
final class Streams {

    private static final long MIN_NANOS = 1_000_000;
    private static final long MEAN_NANOS = 9_000_000;
    private static final long STEPS = 50_000;
    private static final String TEXT = "a text of some forty characters, no more";

    /// Messages between client and server.
    sealed interface Message {
        record Request(int number, String text) implements Message {}

        record Answer(int number, String text) implements Message {}
    }

    private enum Wait {
        NOTHING
    }

    private Streams() {}

    static Workload.Execution encoded(Engine engine, int size) {
        return start(engine, size, Encoding.ALWAYS);
    }

    static Workload.Execution unencoded(Engine engine, int size) {
        return start(engine, size, Encoding.WHERE_TRANSPORTS_DIFFER);
    }

    private static Workload.Execution start(Engine engine, int size, Encoding encoding) {
        SteppedExecution.Counter delivered = new SteppedExecution.Counter();
        return new SteppedExecution(
                delivered,
                engine == Engine.BASELINE
                        ? baseline(size, encoding, delivered)
                        : ours(engine, size, encoding, delivered),
                STEPS * (MIN_NANOS + MEAN_NANOS) / size,
                0);
    }

    private static Message answer(Message message) {
        return message instanceof Message.Request request
                ? new Message.Answer(request.number(), request.text())
                : new Message.Request(((Message.Answer) message).number() + 1, TEXT);
    }

    private static LongConsumer ours(Engine engine, int size, Encoding encoding, SteppedExecution.Counter delivered) {
        Worlds.World world = Worlds.ofSize(size + 1, MIN_NANOS, MEAN_NANOS, 0);
        world.plan().encoding(encoding);
        Address server = world.addresses()[size];
        return world.run(
                engine,
                RecordTransport.stream(Message.class),
                (Context<Message, Wait> context) -> new Party(context, server, delivered));
    }

    private record Party(Context<Message, Wait> context, Address server, SteppedExecution.Counter delivered)
            implements Actor<Message, Wait> {

        @Override
        public void onStart() {
            if (!context.self().equals(server)) {
                context.send(server, new Message.Request(0, TEXT));
            }
        }

        @Override
        public void onMessage(Address from, Message message) {
            delivered.count++;
            context.send(from, answer(message));
        }
    }

    private static LongConsumer baseline(int size, Encoding encoding, SteppedExecution.Counter delivered) {
        MinimalSimulator world = new MinimalSimulator(MIN_NANOS, MEAN_NANOS, 0);
        MinimalSimulator.Node server = new ByHand(world, delivered);
        for (int i = 0; i < size; i++) {
            Message first = new Message.Request(0, TEXT);
            world.send(
                    new ByHand(world, delivered), server, encoding == Encoding.ALWAYS ? ByHand.encoded(first) : first);
        }
        return world::runUntil;
    }

    /// A node of the baseline. It answers an object with an object, and a frame with a frame that a [ByteBuffer]
    /// writes.
    private record ByHand(MinimalSimulator world, SteppedExecution.Counter delivered) implements MinimalSimulator.Node {

        private static final byte REQUEST = 0;
        private static final byte ANSWER = 1;

        static byte[] encoded(Message message) {
            boolean isRequest = message instanceof Message.Request;
            String text = isRequest ? ((Message.Request) message).text() : ((Message.Answer) message).text();
            int number = isRequest ? ((Message.Request) message).number() : ((Message.Answer) message).number();
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return ByteBuffer.allocate(2 * Integer.BYTES + 1 + bytes.length)
                    .putInt(Integer.BYTES + 1 + bytes.length)
                    .put(isRequest ? REQUEST : ANSWER)
                    .putInt(number)
                    .put(bytes)
                    .array();
        }

        private static Message decoded(byte[] frame) {
            ByteBuffer buffer = ByteBuffer.wrap(frame);
            int length = buffer.getInt();
            boolean isRequest = buffer.get() == REQUEST;
            int number = buffer.getInt();
            String text = new String(frame, buffer.position(), length - Integer.BYTES - 1, StandardCharsets.UTF_8);
            return isRequest ? new Message.Request(number, text) : new Message.Answer(number, text);
        }

        @Override
        public void onMessage(MinimalSimulator.Node from, Object message) {
            delivered.count++;
            world.send(
                    this,
                    from,
                    message instanceof byte[] frame ? encoded(answer(decoded(frame))) : answer((Message) message));
        }

        @Override
        public void onTimer(MinimalSimulator.Timer timer) {}
    }
}
