package dsim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Blob;
import dsim.actor.ByteString;
import dsim.actor.DisconnectReason;
import dsim.actor.Observation;
import dsim.actor.Storage;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.Transport;
import dsim.random.Seed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Live nodes reach their storages; a recording has the hashes of large data, and is replayed without the data. */
class LiveStorageIT {

    private static final Address LOOPBACK = Address.of("127.0.0.1", 0);
    private static final byte SECRET = 0x5a;

    private record Data(Blob blob) {}

    private record Done(Blob blob) implements Observation {}

    private enum Never {}

    /** Frames of a length in one byte, and that many bytes. */
    private static final class BlobTransport implements Transport<Data>, Codec<Data> {

        @Override
        public Codec<Data> codec(Address self) {
            return this;
        }

        @Override
        public Optional<Class<Data>> recordedMessages() {
            return Optional.of(Data.class);
        }

        @Override
        public void encode(Data message, ByteSink out) {
            out.putByte(message.blob().length());
            out.putBytes(message.blob()
                    .bytes()
                    .orElseGet(() -> ByteString.of(new byte[message.blob().length()])));
        }

        @Override
        public Optional<Decoded<Data>> decode(ByteBuffer in) throws MalformedMessageException {
            int size = in.get(in.position());
            if (size <= 0) {
                throw new MalformedMessageException("a size of " + size);
            } else if (in.remaining() <= size) {
                return Optional.empty();
            }
            byte[] bytes = new byte[size];
            in.position(in.position() + 1).get(bytes);
            return Optional.of(new Decoded<>(Optional.empty(), new Data(Blob.of(ByteString.of(bytes)))));
        }
    }

    private abstract static class Node implements Actor<Data, Never> {}

    /** Asks its storage for data and sends them to a peer. */
    private static ActorFactory<Data, Never> sender(Address to) {
        return context -> new Node() {

            @Override
            public void onStart() {
                context.send(Storage.ADDRESS, new Data(Blob.of(ByteString.empty())));
            }

            @Override
            public void onMessage(Address from, Data message) {
                context.send(to, message);
            }
        };
    }

    /** Stores what it receives, and reports the answer of its storage. */
    private static ActorFactory<Data, Never> receiver() {
        return context -> new Node() {

            @Override
            public void onMessage(Address from, Data message) {
                if (from.equals(Storage.ADDRESS)) {
                    context.emit(new Done(message.blob()));
                } else {
                    context.send(Storage.ADDRESS, message);
                }
            }

            @Override
            public void onDisconnect(Address peer, DisconnectReason reason) {
                context.emit(new Done(Blob.of(ByteString.of((byte) reason.ordinal()))));
            }
        };
    }

    private final List<Step> steps = new ArrayList<>();
    private final List<Object> done = new ArrayList<>();

    private LiveHost host(int ends) {
        LiveHost[] host = new LiveHost[1];
        host[0] = LiveHost.recorded(Seed.of(1), steps::add, event -> {
            if (event.subject() instanceof Done end) {
                done.add(end);
                if (done.size() == ends) {
                    host[0].stop();
                }
            }
        });
        return host[0];
    }

    @Test
    void passesDataBetweenStoragesAndReplaysWithoutThem() throws EndpointException {
        Blob data = Blob.of(ByteString.of(SECRET, SECRET, SECRET, SECRET, SECRET, SECRET));
        try (LiveHost host = host(1)) {
            BlobTransport transport = new BlobTransport();
            Address to = host.listen("b", LOOPBACK, transport, Patience.DEADLINES);
            Address from = host.connectOnly("a", transport, Patience.DEADLINES);
            host.assign("a", sender(to), Duration.ZERO);
            host.assign("b", receiver(), Duration.ZERO);
            host.store("a", request -> Optional.of(new Data(data)));
            host.store("b", Optional::of);

            host.run(Patience.RUN);

            assertEquals(List.of(new Done(data)), done);
            assertFalse(steps.toString().contains(data.bytes().orElseThrow().toHex()), steps::toString);
            LiveReplay replay = new LiveReplay(Seed.of(1));
            replay.add("a", from, transport, sender(to));
            replay.add("b", to, transport, receiver());
            for (Step step : ImmutableList.copyOf(steps)) {
                assertEquals(step, replay.replay(step, Optional.empty()));
            }
        }
    }

    @Test
    void replaysMalformedAndIncompleteMessages() throws EndpointException, IOException {
        try (LiveHost host = host(2)) {
            BlobTransport transport = new BlobTransport();
            Address address = host.listen("b", LOOPBACK, transport, Patience.DEADLINES);
            host.assign("b", receiver(), Duration.ZERO);
            host.store("b", Optional::of);
            try (Socket malformed = new Socket("127.0.0.1", address.port())) {
                malformed.getOutputStream().write(new byte[] {-1, 3});
                try (Socket incomplete = new Socket("127.0.0.1", address.port())) {
                    incomplete.getOutputStream().write(new byte[] {7, 1});
                    incomplete.shutdownOutput();

                    host.run(Patience.RUN);
                }
            }

            assertEquals(2, done.size());
            LiveReplay replay = new LiveReplay(Seed.of(1));
            replay.add("b", address, transport, receiver());
            for (Step step : ImmutableList.copyOf(steps)) {
                assertEquals(step, replay.replay(step, Optional.empty()));
            }
        }
    }

    @Test
    void stopsTheRunIfAStorageFails() throws EndpointException {
        try (LiveHost host = host(1)) {
            host.connectOnly("a", new BlobTransport(), Patience.DEADLINES);
            host.assign("a", sender(LOOPBACK), Duration.ZERO);
            host.store("a", request -> {
                throw new UncheckedIOException(new IOException("no space left on device"));
            });

            Optional<Exception> thrown = Optional.empty();
            try {
                host.run(Patience.RUN);
            } catch (UncheckedIOException e) {
                thrown = Optional.of(e);
            }
            assertTrue(thrown.isPresent());
        }
    }
}
