package dsim.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Resolves host names on threads of its own, since a lookup may take long.
final class Resolver {

    private static final int THREADS = 4;
    private static final int PENDING_MAX = 1000;

    private final Executor loop;
    private final ExecutorService lookups;

    /// A resolver.
    ///
    /// @param loop runs the callbacks
    Resolver(Executor loop) {
        this.loop = loop;
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(PENDING_MAX),
                new DefaultThreadFactory("dsim-resolver", true));
        pool.allowCoreThreadTimeOut(true);
        this.lookups = pool;
    }

    /// The socket address if the host is an IP address; else empty.
    static Optional<InetSocketAddress> literal(Address address) {
        byte[] digits = NetUtil.createByteArrayFromIpAddressString(address.host());
        if (digits == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(new InetSocketAddress(InetAddress.getByAddress(digits), address.port()));
        } catch (UnknownHostException e) {
            throw new AssertionError("an address of " + digits.length + " bytes", e);
        }
    }

    /// Resolves an address.
    ///
    /// @param callback receives the socket addresses; none if the host is unknown
    void resolve(Address address, Consumer<ImmutableList<InetSocketAddress>> callback) {
        try {
            lookups.execute(() -> {
                ImmutableList<InetSocketAddress> found = lookUp(address);
                loop.execute(() -> callback.accept(found));
            });
        } catch (RejectedExecutionException _) {
            loop.execute(() -> callback.accept(ImmutableList.of()));
        }
    }

    /// Resolves an address, and waits for the result. Empty if the host is unknown.
    static ImmutableList<InetSocketAddress> lookUp(Address address) {
        Optional<InetSocketAddress> literal = literal(address);
        if (literal.isPresent()) {
            return ImmutableList.of(literal.get());
        }
        try {
            return Arrays.stream(InetAddress.getAllByName(address.host()))
                    .map(each -> new InetSocketAddress(each, address.port()))
                    .collect(ImmutableList.toImmutableList());
        } catch (UnknownHostException _) {
            return ImmutableList.of();
        }
    }

    /// The address of a socket, with its IP address as the host.
    static Address address(InetSocketAddress socket) {
        InetAddress host = socket.getAddress();
        String digits = host instanceof Inet6Address ? NetUtil.toAddressString(host) : host.getHostAddress();
        return Address.of(digits, socket.getPort());
    }

    void close() {
        lookups.shutdownNow();
    }
}
