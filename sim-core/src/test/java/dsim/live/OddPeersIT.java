package dsim.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Deadlines;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import dsim.random.Seed;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The live host with peers that use plain sockets, as foreign programs do. */
class OddPeersIT {

    private static final Deadlines READ_100_MS = new Deadlines(
            Patience.DEADLINES.connect(),
            Optional.of(Duration.ofMillis(100)),
            Patience.DEADLINES.idle(),
            Patience.DEADLINES.linger());

    private static final Address ANY_PORT = Address.of("127.0.0.1", 0);

    /** A message: a line. */
    private record Line(String text) {}

    /** Lines; the last one may end with the stream. A line that begins with {@code !} is malformed. */
    private record LineWire(Kind kind, int frameLimit) implements Transport<Line> {

        private static final LineWire STREAM = new LineWire(Kind.STREAM, 1000);

        @Override
        public Codec<Line> codec(Address self) {
            return new Codec<>() {

                @Override
                public void encode(Line message, ByteSink out) {
                    out.putBytes((message.text() + "\n").getBytes(UTF_8));
                }

                @Override
                public Optional<Decoded<Line>> decode(ByteBuffer in) throws MalformedMessageException {
                    StringBuilder line = new StringBuilder();
                    while (in.hasRemaining()) {
                        char c = (char) in.get();
                        if (c == '!') {
                            throw new MalformedMessageException("no line has a !");
                        } else if (c == '\n') {
                            return Optional.of(new Decoded<>(Optional.empty(), new Line(line.toString())));
                        }
                        line.append(c);
                    }
                    return Optional.empty();
                }

                @Override
                public Optional<Decoded<Line>> decodeLast(ByteBuffer in) {
                    String rest = UTF_8.decode(in).toString();
                    return rest.isEmpty()
                            ? Optional.empty()
                            : Optional.of(new Decoded<>(Optional.empty(), new Line(rest)));
                }
            };
        }
    }

    /** Answers each line in capitals; answers {@code bye} and closes the connection. */
    private static final class Echo implements Actor<Line, String> {

        private final Context<Line, String> context;
        private Optional<Address> late = Optional.empty();

        private Echo(Context<Line, String> context) {
            this.context = context;
        }

        @Override
        public void onMessage(Address from, Line message) {
            if (message.text().equals("throw")) {
                throw new IllegalStateException("as was asked");
            } else if (message.text().equals("late")) {
                late = Optional.of(from);
                context.setTimer("late", Duration.ofMillis(50));
                return;
            } else if (message.text().equals("flood")) {
                for (int i = 0; i < 40_000; i++) {
                    context.send(from, new Line("x".repeat(999)));
                }
                return;
            }
            context.send(from, new Line(message.text().toUpperCase(java.util.Locale.ROOT)));
            if (message.text().equals("bye")) {
                context.close(from);
            }
        }

        @Override
        public void onTimer(String timer) {
            context.send(late.orElseThrow(), new Line("LATE"));
            context.close(late.orElseThrow());
        }
    }

    private final BlockingQueue<String> reported = new LinkedBlockingQueue<>();
    private final LiveHost host = LiveHost.open(Seed.of(1), this::tell);
    private Optional<CompletableFuture<LiveSummary>> running = Optional.empty();

    private void tell(TraceEvent event) {
        switch (event.kind()) {
            case DELIVER ->
                reported.add(
                        event.subject() instanceof Line line
                                ? line.text()
                                : event.subject().toString());
            case DISCONNECT -> reported.add(event.reason());
            case DROP -> reported.add("drop " + event.reason());
            case CRASH -> reported.add("crash");
            default -> {}
        }
    }

    /** The next event of the host. */
    private String next() throws InterruptedException {
        return Optional.ofNullable(reported.poll(2, TimeUnit.MINUTES)).orElse("nothing in 2 min");
    }

    private Address server(ActorFactory<Line, String> role, Transport<Line> transport, Deadlines deadlines)
            throws EndpointException {
        Address address = host.listen("server", ANY_PORT, transport, deadlines);
        host.assign("server", role, Duration.ZERO);
        return address;
    }

    private void run() {
        running = Optional.of(CompletableFuture.supplyAsync(() -> host.run(Patience.RUN)));
    }

    private LiveSummary ended() {
        host.stop();
        return running.orElseThrow().join();
    }

    @AfterEach
    void stop() {
        running.ifPresentOrElse(run -> ended(), host::close);
    }

    private Socket callEcho(Deadlines deadlines) throws EndpointException, IOException {
        Address address = server(Echo::new, LineWire.STREAM, deadlines);
        run();
        return call(address);
    }

    private static Socket call(Address address) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), address.port());
        socket.setSoTimeout(120_000);
        socket.setTcpNoDelay(true);
        return socket;
    }

    private static void say(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(UTF_8));
        socket.getOutputStream().flush();
    }

    private static String line(Socket socket) throws IOException {
        StringBuilder line = new StringBuilder();
        InputStream in = socket.getInputStream();
        for (int c = in.read(); c >= 0 && c != '\n'; c = in.read()) {
            line.append((char) c);
        }
        return line.toString();
    }

    @Test
    void splitAMessageIntoSegments() throws Exception {
        try (Socket socket = callEcho(Patience.DEADLINES)) {
            for (char c : "hello\n".toCharArray()) {
                say(socket, String.valueOf(c));
            }

            assertEquals("HELLO", line(socket));
        }
    }

    @Test
    void sendManyMessagesInOneSegment() throws Exception {
        try (Socket socket = callEcho(Patience.DEADLINES)) {
            say(socket, "a\nb\nc\nd");

            assertEquals(List.of("A", "B", "C"), List.of(line(socket), line(socket), line(socket)));
        }
    }

    @Test
    void closeTheirOutputAndReceiveTheAnswer() throws Exception {
        try (Socket socket = callEcho(Patience.DEADLINES)) {
            say(socket, "late\n");
            socket.shutdownOutput();

            assertEquals("LATE", line(socket));
            assertEquals(-1, socket.getInputStream().read());
            assertEquals(List.of("late", "CLOSED"), List.of(next(), next()));
        }
    }

    @Test
    void endAMessageByClosingTheirOutput() throws Exception {
        try (Socket socket = callEcho(Patience.DEADLINES)) {
            say(socket, "one\ntwo");
            socket.shutdownOutput();

            assertEquals(List.of("ONE", "TWO"), List.of(line(socket), line(socket)));
        }
    }

    @Test
    void receiveTheAnswerSentBeforeClosing() throws Exception {
        try (Socket socket = callEcho(Patience.DEADLINES)) {
            say(socket, "bye\n" + "x".repeat(900_000));

            assertEquals("BYE", line(socket));
            assertEquals(-1, socket.getInputStream().read());
            say(socket, "somebody still takes this");
            say(socket, "or else this would be refused");
        }
    }

    @Test
    void areDisconnectedAfterMalformedData() throws Exception {
        try (Socket socket = callEcho(Patience.DEADLINES)) {
            say(socket, "one\n!two\nthree\n");

            assertEquals("ONE", line(socket));
            assertThrows(SocketException.class, socket.getInputStream()::read);
            assertEquals(List.of("one", "drop malformed", "MALFORMED"), List.of(next(), next(), next()));
        }
    }

    @Test
    void areDisconnectedAfterAnEndlessMessage() throws Exception {
        try (Socket socket = callEcho(Patience.DEADLINES)) {
            say(socket, "x".repeat(1001));

            assertThrows(SocketException.class, socket.getInputStream()::read);
            assertEquals(List.of("drop oversize", "MALFORMED"), List.of(next(), next()));
        }
    }

    @Test
    void areDisconnectedIfTheyReadNothing() throws Exception {
        try (Socket socket = callEcho(Patience.DEADLINES)) {
            say(socket, "flood\n");

            assertEquals(List.of("flood", "TIMED_OUT"), List.of(next(), next()));
        }
    }

    @Test
    void areReportedWhenTheyReset() throws Exception {
        try (Socket socket = callEcho(Patience.DEADLINES)) {
            say(socket, "one\n");
            assertEquals("ONE", line(socket));
            socket.setSoLinger(true, 0);
        }

        assertEquals(List.of("one", "RESET"), List.of(next(), next()));
    }

    @Test
    void areDisconnectedAfterALongSilence() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            call(of(server), Patience.DEADLINES.withIdle(Duration.ofMillis(100)));

            try (Socket accepted = server.accept()) {
                assertEquals("hello", line(accepted));
                assertEquals("TIMED_OUT", next());
            }
        }
    }

    @Test
    void areDisconnectedIfTheyCallAndSayNothing() throws Exception {
        try (Socket socket = callEcho(Patience.DEADLINES.withIdle(Duration.ofMillis(100)))) {
            assertThrows(SocketException.class, socket.getInputStream()::read);
        }
    }

    @Test
    void findNodesStartedHoweverShortTheRun() throws Exception {
        server(
                context -> {
                    reported.add("started");
                    return new Echo(context);
                },
                LineWire.STREAM,
                Patience.DEADLINES);

        LiveSummary end = host.run(Optional.of(Duration.ofNanos(1)));

        assertEquals(LiveSummary.Reason.TIME_OVER, end.reason());
        assertEquals(List.of("started"), List.copyOf(reported));
    }

    @Test
    void areDisconnectedIfTheyDoNotClose() throws Exception {
        try (Socket socket = callEcho(Patience.DEADLINES.withLinger(Duration.ofMillis(100)))) {
            say(socket, "one\n");
            socket.shutdownOutput();

            assertEquals("ONE", line(socket));
            assertThrows(SocketException.class, socket.getInputStream()::read);
        }
    }

    /** Sends a line to an address at its start. */
    private static ActorFactory<Line, String> caller(Address to) {
        return context -> new Actor<>() {

            @Override
            public void onStart() {
                context.send(to, new Line("hello"));
            }

            @Override
            public void onMessage(Address from, Line message) {}

            @Override
            public void onDisconnect(Address peer, DisconnectReason why) {}
        };
    }

    private void call(Address to, Deadlines deadlines) {
        host.connectOnly("caller", LineWire.STREAM, deadlines);
        host.assign("caller", caller(to), Duration.ZERO);
        run();
    }

    private static Address of(ServerSocket server) {
        return Address.of("127.0.0.1", server.getLocalPort());
    }

    @Test
    void haveAReadTimeout() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            call(of(server), READ_100_MS);

            try (Socket accepted = server.accept()) {
                assertEquals("hello", line(accepted));
                assertEquals("TIMED_OUT", next());
            }
        }
    }

    @Test
    void haveAConnectTimeout() throws Exception {
        List<Socket> queued = new ArrayList<>();
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < 4; i++) { // as many as wait to be accepted: who calls now is not answered
                Socket socket = new Socket();
                queued.add(socket);
                try {
                    socket.connect(new InetSocketAddress(server.getInetAddress(), server.getLocalPort()), 100);
                } catch (IOException e) {
                    break;
                }
            }

            call(of(server), Patience.DEADLINES.withConnect(Duration.ofMillis(200)));

            assertEquals("TIMED_OUT", next());
        } finally {
            for (Socket socket : queued) {
                socket.close();
            }
        }
    }

    @Test
    void answerInSegmentsAndCloseWithoutATerminator() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            call(of(server), Patience.DEADLINES);

            try (Socket accepted = server.accept()) {
                assertEquals("hello", line(accepted));
                say(accepted, "wel");
                say(accepted, "come");
            }

            assertEquals(List.of("welcome", "CLOSED"), List.of(next(), next()));
        }
    }

    @Test
    void haveHostNames() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("localhost"))) {
            call(Address.of("localhost", server.getLocalPort()), Patience.DEADLINES);

            try (Socket accepted = server.accept()) {
                assertEquals("hello", line(accepted));
            }

            assertEquals("CLOSED", next());
        }
    }

    @Test
    void usePlainDatagramSockets() throws Exception {
        Address address = server(Echo::new, new LineWire(Transport.Kind.DATAGRAM, 1000), Patience.DEADLINES);
        run();
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            socket.setSoTimeout(120_000);
            for (String text : List.of("!\n", "two\nthree\n", "", "four\n")) {
                byte[] bytes = text.getBytes(UTF_8);
                socket.send(new DatagramPacket(bytes, bytes.length, InetAddress.getLoopbackAddress(), address.port()));
            }
            DatagramPacket answer = new DatagramPacket(new byte[100], 100);
            socket.receive(answer);

            assertEquals("FOUR\n", new String(answer.getData(), 0, answer.getLength(), UTF_8));
            assertEquals(
                    List.of("drop malformed", "drop malformed", "drop malformed", "four"),
                    List.of(next(), next(), next(), next()));
        }
    }

    @Test
    void areDisconnectedWhenTheActorThrows() throws Exception {
        try (Socket socket = callEcho(Patience.DEADLINES)) {
            say(socket, "throw\n");

            assertThrows(SocketException.class, socket.getInputStream()::read);
            assertEquals(List.of("throw", "crash"), List.of(next(), next()));
        }
        LiveSummary end = running.orElseThrow().join();
        assertEquals(LiveSummary.Reason.NODES_DOWN, end.reason());
        assertEquals(
                "the actor of server threw java.lang.IllegalStateException: as was asked while it handled"
                        + " Line[text=throw]",
                end.failures().get(0).message());
    }

    @Test
    void reachANodeThatListensOnAllInterfaces() throws Exception {
        Transport<Line> transport = RecordTransport.stream(Line.class);
        Address everywhere = host.listen("everywhere", Address.of("0.0.0.0", 0), transport, Patience.DEADLINES);
        Address server = server(
                context -> new Actor<Line, String>() {

                    @Override
                    public void onMessage(Address from, Line message) {
                        reported.add("from " + from);
                    }
                },
                transport,
                Patience.DEADLINES);
        host.assign("everywhere", caller(server), Duration.ZERO);
        run();

        next();
        assertEquals("from 127.0.0.1:" + everywhere.port(), next());
    }

    @Test
    void occupyThePort() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Address taken = of(server);

            EndpointException refused = assertThrows(
                    EndpointException.class, () -> host.listen("late", taken, LineWire.STREAM, Patience.DEADLINES));

            assertEquals("cannot listen at " + taken + ": the port is already in use", refused.getMessage());
        }
    }

    @Test
    void requireAnAvailableAddress() {
        assertTrue(assertThrows(
                        EndpointException.class,
                        () -> host.listen("x", Address.of("192.0.2.1", 0), LineWire.STREAM, Patience.DEADLINES))
                .getMessage()
                .endsWith("the address does not belong to this machine"));
        assertTrue(assertThrows(
                        EndpointException.class,
                        () -> host.listen("y", Address.of("no..host", 0), LineWire.STREAM, Patience.DEADLINES))
                .getMessage()
                .endsWith("unknown host 'no..host'"));
    }
}
