package dsim.live;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.codec.Deadlines;
import dsim.live.control.Script;
import io.netty.bootstrap.AbstractBootstrap;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The sockets and timers of a host. Everything but name lookups runs on one event-loop thread.
@SuppressWarnings("FutureReturnValueIgnored") // the handlers of a channel receive its errors
final class Sockets implements IoDriver {

    /// A connection ends if more unsent bytes than this are queued.
    static final int QUEUE_BYTES = 16 << 20;

    private static final WriteBufferWaterMark MARKS = new WriteBufferWaterMark(64 << 10, 1 << 20);
    private static final int LARGEST_READ = 1 << 18;
    private static final int LARGEST_PACKET = 1 << 16;
    private static final int PACKETS_AT_ONCE = 64;
    private static final int BACKLOG = 1024;

    private static final int CONNECTIONS_MAX = 4096;
    private static final int CONNECTIONS_PER_HOST_MAX = 1024;

    private static final long GRACE_MILLIS = 500;

    /// A goodbye may need a name lookup and a new connection, so it gets more time than queued output.
    private static final long GOODBYE_MILLIS = 1000;

    static {
        // Netty names channels by a hardware address, and warns on a machine that has none
        System.getProperties().putIfAbsent("io.netty.machineId", "02:00:00:00:00:01");
    }

    private volatile long origin = System.nanoTime();

    final Stalls stalls = new Stalls();

    /// The wall clock time at [#origin].
    private volatile Instant wallOrigin = Instant.now();

    private final MultiThreadIoEventLoopGroup group =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("dsim-live", true), NioIoHandler.newFactory());
    private final EventLoop loop = group.next();
    final Resolver resolver = new Resolver(loop);
    final HostNames names = new HostNames();
    final ContactLog contacts = new ContactLog();
    final ConversationLog conversations = new ConversationLog();
    private final TimerQueue timers =
            new TimerQueue(loop, this::nanos, (node, number) -> step(node, at -> node.fireTimer(at, number)));
    final StorageThread storages = new StorageThread(this::broken);
    private final Map<LiveNode, Deadlines> deadlines = new LinkedHashMap<>();
    private final Map<LiveNode, Channel> listening = new LinkedHashMap<>();
    private final Map<Channel, LiveNode> nodesByChannel = new LinkedHashMap<>();
    private final Map<LiveNode, UdpEndpoint> udpEndpoints = new LinkedHashMap<>();
    private final Set<TcpConnection> connections = new LinkedHashSet<>();
    private final List<Channel> unflushed = new ArrayList<>();
    private final ListMultimap<LiveNode, LongConsumer> deferred = ArrayListMultimap.create();
    private final Consumer<NodeFailure> failed;
    private final Consumer<Throwable> broken;
    private final ReservedPorts reserved = new ReservedPorts();
    private final DelayLine delayed = new DelayLine(this);
    private Script script = Script.EMPTY;
    private volatile boolean isOver;
    private volatile boolean saysGoodbye;

    /// Sockets without nodes. The callbacks run on the event loop.
    ///
    /// @param failed receives exceptions of actors
    /// @param broken receives other exceptions, which end the run
    Sockets(Consumer<NodeFailure> failed, Consumer<Throwable> broken) {
        this.failed = failed;
        this.broken = broken;
    }

    /// The monotonic time since the run began.
    long nanos() {
        return System.nanoTime() - origin;
    }

    Deadlines deadlines(LiveNode node) {
        return deadlines.getOrDefault(node, Deadlines.DEFAULT);
    }

    // ---- before the run

    /// Binds a TCP port. Connections wait until the node starts.
    Channel bindStream(Address at) throws EndpointException {
        return bound(
                at,
                new ServerBootstrap()
                        .group(group)
                        .channel(NioServerSocketChannel.class)
                        .option(ChannelOption.SO_BACKLOG, BACKLOG)
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .option(ChannelOption.AUTO_READ, false)
                        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.SO_KEEPALIVE, true)
                        .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, MARKS)
                        .childOption(ChannelOption.RECVBUF_ALLOCATOR, reads())
                        .childHandler(new ChannelInitializer<SocketChannel>() {
                            @Override
                            protected void initChannel(SocketChannel channel) {
                                accept(channel);
                            }
                        }));
    }

    /// Binds a UDP port. Datagrams wait until the node starts.
    Channel bindDatagram(Address at) throws EndpointException {
        UdpEndpoint endpoint = new UdpEndpoint(this);
        return bound(
                at,
                new Bootstrap()
                        .group(group)
                        .channel(NioDatagramChannel.class)
                        .option(ChannelOption.AUTO_READ, false)
                        .option(
                                ChannelOption.RECVBUF_ALLOCATOR,
                                new FixedRecvByteBufAllocator(LARGEST_PACKET).maxMessagesPerRead(PACKETS_AT_ONCE))
                        .option(ChannelOption.WRITE_BUFFER_WATER_MARK, MARKS)
                        .handler(endpoint));
    }

    private static AdaptiveRecvByteBufAllocator reads() {
        return new AdaptiveRecvByteBufAllocator(64, 2048, LARGEST_READ);
    }

    private static InetSocketAddress socketOf(Address at) throws EndpointException {
        ImmutableList<InetSocketAddress> found = Resolver.lookUp(at);
        if (found.isEmpty()) {
            throw new EndpointException(
                    "cannot listen at " + at + ": unknown host '" + at.host() + "'",
                    new UnknownHostException(at.host()));
        }
        return found.getFirst();
    }

    /// On the event loop, registering and binding are complete at once, so this method works there too.
    private static Channel bound(Address at, AbstractBootstrap<?, ?> bootstrap) throws EndpointException {
        InetSocketAddress socket = socketOf(at);
        ChannelFuture done = bootstrap.register().awaitUninterruptibly();
        if (done.isSuccess()) {
            done = done.channel()
                    .bind(socket)
                    .addListener(ChannelFutureListener.CLOSE_ON_FAILURE)
                    .awaitUninterruptibly();
        }
        if (!done.isSuccess()) {
            throw new EndpointException("cannot listen at " + at + ": " + why(done.cause()), done.cause());
        }
        return done.channel();
    }

    private static String why(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof BindException && message.contains("in use")) {
            return "the port is already in use";
        } else if (message.contains("ermission denied")) {
            return "permission denied";
        } else if (message.contains("Cannot assign")) {
            return "the address does not belong to this machine";
        }
        return message;
    }

    void add(LiveNode node, Deadlines nodeDeadlines) {
        deadlines.put(node, nodeDeadlines);
    }

    void follow(Script planned) {
        script = planned;
    }

    /// Assigns a bound channel to a node.
    void serve(LiveNode node, Channel channel) {
        listening.put(node, channel);
        nodesByChannel.put(channel, node);
        UdpEndpoint endpoint = channel.pipeline().get(UdpEndpoint.class);
        if (endpoint != null) {
            udpEndpoints.put(node, endpoint);
            endpoint.setNode(node);
        }
    }

    /// Closes the ports of nodes that start later, so that they are down until then. Not called on the event loop.
    void closeUntilStart(Set<LiveNode> late) {
        Map<LiveNode, Channel> channels = Maps.filterKeys(listening, late::contains);
        channels.values().forEach(channel -> channel.close().awaitUninterruptibly());
        loop.schedule(() -> channels.keySet().forEach(reserved::add), 1, TimeUnit.NANOSECONDS)
                .awaitUninterruptibly(); // the ports are free in the next turn
    }

    // ---- the run

    /// Sets the beginning of the run.
    void begin() {
        origin = System.nanoTime();
        wallOrigin = Instant.now();
        long pulse = Stalls.PULSE.toNanos();
        Future<?> _ = loop.scheduleWithFixedDelay(() -> stalls.onPulse(nanos()), pulse, pulse, TimeUnit.NANOSECONDS);
    }

    /// Runs the task that starts the nodes without a delay, and waits for it.
    void awaitStarts(Runnable first) throws InterruptedException {
        loop.schedule(first, 0, TimeUnit.NANOSECONDS).await();
    }

    /// Starts a node, and then accepts connections and datagrams.
    void admit(LiveNode node) {
        step(node, node::start);
        loop.execute(() -> listenIfRunning(node)); // a new listening channel is ready only after the present task
    }

    private void listenIfRunning(LiveNode node) {
        Channel channel = listening.get(node);
        if (channel != null && channel.isOpen()) {
            channel.config().setAutoRead(node.isUp() && !node.isPaused());
        }
    }

    /// Binds the port of a node that was down.
    void listenAgain(LiveNode node) {
        if (listening.containsKey(node)) {
            reserved.release(node);
            nodesByChannel.remove(listening.get(node));
            try {
                serve(node, udpEndpoints.containsKey(node) ? bindDatagram(node.address) : bindStream(node.address));
            } catch (EndpointException e) {
                throw new UncheckedIOException(new IOException(
                        node + " cannot " + (node.isCrashed() ? "restart: " : "start: ") + e.getMessage(), e));
            }
        }
    }

    /// Adapts the sockets of a node to the state in which a fault has left it. A paused node does not read, so its
    /// input waits in the operating system, like the input of a stopped process.
    void followState(LiveNode node, long at) {
        connections.stream().filter(connection -> connection.belongsTo(node)).forEach(TcpConnection::updateReading);
        if (node.isCrashed()) {
            stopListening(node);
        }
        if (node.isPaused()) {
            listenIfRunning(node);
        } else {
            loop.execute(() -> listenIfRunning(node)); // a new listening channel is ready only after the present task
            deferred.removeAll(node).forEach(step -> step.accept(at));
        }
    }

    /// Runs a step now, or keeps it until its paused node resumes or crashes.
    void runOrDefer(LiveNode node, long at, LongConsumer step) {
        if (node.isPaused()) {
            deferred.put(node, step);
        } else {
            step.accept(at);
        }
    }

    Duration longestDelay() {
        return timers.longestDelay();
    }

    /// Whether no timer is set, and no datagram is held back.
    boolean isIdle() {
        return timers.isEmpty() && delayed.isEmpty();
    }

    /// Runs a step of a node and flushes its output. Does nothing if the run or the node has ended.
    void step(LiveNode node, LongConsumer step) {
        if (!node.isDown()) {
            run(at -> runOrDefer(node, at, step));
        }
    }

    /// Runs a step at the present time and flushes its output, unless the run has ended. An exception ends the run.
    void run(LongConsumer step) {
        if (!isOver) {
            runAndFlush(step);
        }
    }

    private void runAndFlush(LongConsumer step) {
        timers.onStep();
        try {
            step.accept(nanos());
        } catch (LiveTrace.SinkFailure failure) {
            broken(failure.thrown);
        } catch (Throwable thrown) {
            broken(thrown);
        }
        unflushed.forEach(Channel::flush);
        unflushed.clear();
    }

    private void broken(Throwable thrown) {
        isOver = true;
        broken.accept(thrown);
    }

    /// Delivers an answer of a storage, unless the actor that has asked for it has crashed.
    private void stored(LiveNode node, int start, Object answer) {
        if (node.starts() == start) {
            step(node, at -> node.receiveStored(at, answer));
        }
    }

    /// Makes the end of the current step flush a channel.
    @SuppressWarnings("ReferenceEquality") // a channel is equal only to itself
    void flushLater(Channel channel) {
        if (unflushed.isEmpty() || unflushed.getLast() != channel) {
            unflushed.add(channel);
        }
    }

    Future<?> schedule(Runnable task, long delayNanos) {
        return loop.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
    }

    private void accept(SocketChannel channel) {
        LiveNode node = nodesByChannel.get(channel.parent());
        if (node == null || !node.isUp()) {
            channel.close();
            return;
        }
        InetSocketAddress caller = channel.remoteAddress();
        loop.execute(() -> contacts.onAccepted(caller)); // by then, a calling node of this host knows its own port
        makeRoomFor(channel.remoteAddress().getAddress());
        channel.pipeline().addLast(TcpConnection.accept(this, node, channel));
    }

    /// Ends the connection that has been idle longest, if a remote host has too many, or if there are too many in
    /// total.
    private void makeRoomFor(InetAddress host) {
        ImmutableList<TcpConnection> sameHost = connections.stream()
                .filter(connection -> connection.isAcceptedFrom(host))
                .collect(ImmutableList.toImmutableList());
        if (sameHost.size() >= CONNECTIONS_PER_HOST_MAX) {
            Collections.min(sameHost, TcpConnection.BY_LAST_ACTIVITY).expire();
        } else if (connections.size() >= CONNECTIONS_MAX) {
            Collections.min(connections, TcpConnection.BY_LAST_ACTIVITY).expire();
        }
    }

    /// Connects to a peer.
    ///
    /// @param self the address of the node, which becomes the source of the connection if it can
    void connect(
            TcpConnection connection,
            Address self,
            InetSocketAddress socket,
            long withinNanos,
            Consumer<ChannelFuture> done) {
        ChannelFuture connecting = new Bootstrap()
                .group(group)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, MARKS)
                .option(ChannelOption.RECVBUF_ALLOCATOR, reads())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(withinNanos) + 1))
                .handler(connection)
                .connect(socket, source(self, socket.getAddress()))
                .addListener((ChannelFuture future) -> done.accept(future));
        contacts.onConnecting(connecting.channel());
    }

    /// Peers know a node by its IP address, so one that listens at a particular address connects from there.
    private static @Nullable InetSocketAddress source(Address self, InetAddress peer) {
        InetAddress host = Resolver.literal(Address.of(self.host(), 0))
                .map(InetSocketAddress::getAddress)
                .orElse(InetAddress.getLoopbackAddress());
        boolean isUsual = host.isAnyLocalAddress() || host.equals(InetAddress.getLoopbackAddress());
        boolean canReach = host.isLoopbackAddress() == peer.isLoopbackAddress()
                && host.getAddress().length == peer.getAddress().length;
        return isUsual || !canReach ? null : new InetSocketAddress(host, 0);
    }

    void add(TcpConnection connection) {
        connections.add(connection);
    }

    void remove(TcpConnection connection) {
        connections.remove(connection);
    }

    // ---- IoDriver

    @Override
    public Instant clock(long at) {
        // The machine's clock may have been set, but the thread may also stall between two readings. So the origin
        // moves only as far as these readings prove it wrong.
        long before = nanos();
        Instant wall = Instant.now();
        long after = nanos();
        Instant corrected =
                Comparators.min(Comparators.max(wallOrigin, wall.minusNanos(after)), wall.minusNanos(before));
        wallOrigin = corrected;
        return corrected.plusNanos(at);
    }

    @Override
    public OutboundChannel connect(LiveNode node, Connection connection) {
        if (listening.containsKey(node)) {
            names.onUsed(connection.socket);
        }
        return TcpConnection.connect(this, node, connection);
    }

    @Override
    public void send(LiveNode node, Address to, byte[] datagram) {
        UdpEndpoint endpoint = udpEndpoints.get(node);
        if (endpoint == null) {
            throw new AssertionError(node + " has no port");
        }
        endpoint.send(to, datagram);
    }

    @Override
    public void sendAt(long dueNanos, LiveNode node, Address to, byte[] datagram) {
        delayed.add(dueNanos, () -> {
            if (node.isUp()) {
                send(node, to, datagram);
            } else {
                deliverWithoutSocket(node.address, to, datagram);
            }
        });
    }

    /// A datagram on its way survives the crash of its sender, although the crash has closed the sender's socket.
    private void deliverWithoutSocket(Address from, Address to, byte[] datagram) {
        udpEndpoints.keySet().stream()
                .filter(node -> node.address.equals(to) && node.isUp())
                .forEach(node -> step(node, at -> node.receiveDatagram(at, from, ByteBuffer.wrap(datagram))));
    }

    @Override
    public Script script() {
        return script;
    }

    @Override
    public void store(LiveNode node, Object request) {
        int start = node.starts();
        storages.handle(node, request, answer -> loop.execute(() -> stored(node, start, answer)));
    }

    @Override
    public void setTimer(LiveNode node, long number, long dueNanos) {
        timers.set(node, number, dueNanos);
    }

    @Override
    public void cancelTimer(LiveNode node, long number) {
        timers.cancel(node, number);
    }

    @Override
    public void onUnreadable(Address peer, ByteBuffer frame, String reason) {
        conversations.onUnreadable(peer, frame, reason, nanos());
    }

    @Override
    public void failed(LiveNode node, NodeFailure failure) {
        stopListening(node);
        failed.accept(failure);
    }

    private void stopListening(LiveNode node) {
        Channel channel = listening.get(node);
        if (channel != null) {
            channel.close();
        }
    }

    // ---- the end

    /// Prevents further steps.
    void stop() {
        isOver = true;
    }

    /// Lets the nodes take their last step after [#stop]. Not called on the event loop.
    void fireFinalTimers() {
        loop.submit(() -> deadlines
                        .keySet()
                        .forEach(node -> runAndFlush(at -> {
                            if (node.fireFinalTimer(at)) {
                                saysGoodbye = true;
                            }
                        })))
                .awaitUninterruptibly(GRACE_MILLIS);
    }

    /// Sends queued output and closes all connections. Not called on the event loop.
    void close() {
        isOver = true;
        try {
            loop.submit(() -> {
                        listening.values().forEach(Channel::close);
                        listening.keySet().forEach(reserved::release);
                        ImmutableList.copyOf(connections).forEach(TcpConnection::finish);
                    })
                    .await(GRACE_MILLIS);
            long end = nanos() + TimeUnit.MILLISECONDS.toNanos(saysGoodbye ? GOODBYE_MILLIS : GRACE_MILLIS);
            while (!loop.submit(this::isAllSent).get() && nanos() < end) {
                Thread.sleep(1);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (java.util.concurrent.ExecutionException e) {
            throw new AssertionError("checking for queued output", e);
        }
        resolver.close();
        storages.close();
        group.shutdownGracefully(0, GRACE_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly(2 * GRACE_MILLIS);
    }

    private boolean isAllSent() {
        return connections.stream().allMatch(TcpConnection::isSent);
    }
}
