package dsim.live;

import dsim.actor.ByteString;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectCause.Kind;
import dsim.codec.ByteSink;
import dsim.codec.MalformedMessageException;
import dsim.codec.WebSocket;
import dsim.codec.WebSocket.Frame;
import dsim.codec.WebSocket.FrameType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshakerFactory;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import java.util.function.Consumer;

/// The client's side of a WebSocket, between a socket and its [TcpConnection]. It turns the WebSocket into the stream
/// of frames that [WebSocket] describes.
@SuppressWarnings("FutureReturnValueIgnored") // the handlers of a channel receive its errors
final class WebSocketTunnel extends ChannelDuplexHandler {

    /// Frames that arrive together make one step of the node, up to about this size.
    private static final int STEP_BYTES = 1 << 16;

    private final WebSocketClientHandshaker handshaker;
    private final Runnable onOpen;
    private final Consumer<DisconnectCause> onFailure;
    private final ByteSink received = new ByteSink();
    private boolean isOver;

    private WebSocketTunnel(
            WebSocketClientHandshaker handshaker, Runnable onOpen, Consumer<DisconnectCause> onFailure) {
        this.handshaker = handshaker;
        this.onOpen = onOpen;
        this.onFailure = onFailure;
    }

    /// Begins the handshakes on a connected channel.
    static void open(
            Channel channel, WebSocket.Client<?> transport, Runnable onOpen, Consumer<DisconnectCause> onFailure) {
        WebSocket socket = transport.webSocket();
        int limit = transport.frameLimit() - Frame.HEADER_BYTES;
        WebSocketClientHandshaker handshaker = WebSocketClientHandshakerFactory.newHandshaker(
                URI.create(socket.toString()),
                WebSocketVersion.V13,
                /* subprotocol= */ null,
                /* allowExtensions= */ false,
                new DefaultHttpHeaders().set(HttpHeaderNames.USER_AGENT, "dsim"),
                limit,
                /* performMasking= */ true,
                /* allowMaskMismatch= */ false,
                /* forceCloseTimeoutMillis= */ -1,
                /* absoluteUpgradeUrl= */ false,
                /* generateOriginHeader= */ false);
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        // Small reads keep the timers punctual while the node works off a backlog.
        channel.config().setRecvByteBufAllocator(new FixedRecvByteBufAllocator(STEP_BYTES).maxMessagesPerRead(1));
        channel.pipeline()
                .addFirst(
                        new HttpClientCodec(),
                        new WebSocketFrameAggregator(limit),
                        new WebSocketTunnel(handshaker, onOpen, onFailure));
        try {
            if (socket.isSecure()) {
                channel.pipeline().addFirst(Tls.client(socket.server()));
            }
            handshaker.handshake(channel);
        } catch (GeneralSecurityException unusableTrustStore) {
            channel.pipeline().fireExceptionCaught(unusableTrustStore);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object read) {
        try {
            if (!isOver && read instanceof HttpResponse response) {
                onResponse(context, response);
            } else if (!isOver && read instanceof WebSocketFrame frame) {
                onFrame(context, frame);
            }
        } finally {
            ReferenceCountUtil.release(read);
        }
    }

    private void onResponse(ChannelHandlerContext context, HttpResponse response) {
        if (response.decoderResult().isFailure()) {
            fail(context, new DisconnectCause(Kind.NO_WEBSOCKET, ""));
        } else if (response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS)) {
            handshaker.finishHandshake(
                    context.channel(),
                    new DefaultFullHttpResponse(
                            response.protocolVersion(),
                            response.status(),
                            Unpooled.EMPTY_BUFFER,
                            response.headers(),
                            EmptyHttpHeaders.INSTANCE));
            onOpen.run();
        } else {
            fail(context, refusal(response));
        }
    }

    private static DisconnectCause refusal(HttpResponse response) {
        int status = response.status().code();
        Kind kind = switch (status) {
            case 403 -> Kind.FORBIDDEN;
            case 418, 429 -> Kind.TOO_MANY_REQUESTS; // Binance announces a ban with 418
            case 451 -> Kind.BLOCKED_BY_LAW;
            default -> status >= 500 ? Kind.SERVER_ERROR : Kind.NO_WEBSOCKET;
        };
        return new DisconnectCause(kind, "HTTP " + status, retryAfter(response.headers()));
    }

    /// `Retry-After` is a number of seconds or a date. A date counts from the server's own `Date`, since clocks may
    /// differ.
    private static Duration retryAfter(HttpHeaders headers) {
        Instant now = date(headers, HttpHeaderNames.DATE).orElseGet(Instant::now);
        Instant until = date(headers, HttpHeaderNames.RETRY_AFTER).orElse(now);
        int secondsToDate = (int) Math.ceil(Duration.between(now, until).toMillis() / 1000.0);
        return Duration.ofSeconds(Math.max(0, headers.getInt(HttpHeaderNames.RETRY_AFTER, secondsToDate)));
    }

    /// The date in a header; empty if the header is absent, or contains something else.
    private static Optional<Instant> date(HttpHeaders headers, CharSequence name) {
        try {
            return Optional.ofNullable(headers.get(name))
                    .map(DateFormatter::parseHttpDate)
                    .map(Date::toInstant);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private void onFrame(ChannelHandlerContext context, WebSocketFrame frame) {
        if (frame instanceof CloseWebSocketFrame) {
            isOver = true;
            deliver(context);
            context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
            return;
        }
        FrameType type = typeOf(frame);
        if (type == FrameType.PING
                && context.channel().isWritable()) { // pongs must not pile up for a server that does not read
            context.writeAndFlush(new PongWebSocketFrame(frame.content().retainedDuplicate()));
        }
        new Frame(type, ByteString.of(ByteBufUtil.getBytes(frame.content()))).write(received);
        if (received.length() >= STEP_BYTES) {
            deliver(context);
        }
    }

    private static FrameType typeOf(WebSocketFrame frame) {
        if (frame instanceof PingWebSocketFrame) {
            return FrameType.PING;
        }
        return frame instanceof PongWebSocketFrame ? FrameType.PONG : FrameType.TEXT;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        deliver(context);
    }

    private void deliver(ChannelHandlerContext context) {
        if (received.length() > 0) {
            ByteBuf bytes = Unpooled.wrappedBuffer(received.toByteArray());
            received.clear();
            context.fireChannelRead(bytes);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Optional<Kind> ofTls = Tls.problem(cause);
        boolean isCut =
                ofTls.isEmpty() && (cause instanceof IOException || cause instanceof PrematureChannelClosureException);
        if (isCut && handshaker.isHandshakeComplete()) {
            context.fireExceptionCaught(cause);
        } else if (isCut && !isOver) {
            fail(context, new DisconnectCause(Kind.HANDSHAKE_CUT, ""));
        } else if (!isOver) {
            fail(context, new DisconnectCause(ofTls.orElse(isOversize(cause) ? Kind.OVERSIZE : Kind.NO_WEBSOCKET), ""));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (!isOver && !handshaker.isHandshakeComplete()) {
            fail(context, new DisconnectCause(Kind.HANDSHAKE_CUT, ""));
        }
        context.fireChannelInactive();
    }

    private static boolean isOversize(Throwable cause) {
        return cause instanceof TooLongFrameException
                || (cause instanceof CorruptedWebSocketFrameException corrupted
                        && corrupted.closeStatus().equals(WebSocketCloseStatus.MESSAGE_TOO_BIG));
    }

    private void fail(ChannelHandlerContext context, DisconnectCause cause) {
        isOver = true;
        deliver(context);
        onFailure.accept(cause);
        context.close();
    }

    /// Each write contains one frame. A [TcpConnection] ends its output with an empty write.
    @Override
    public void write(ChannelHandlerContext context, Object written, ChannelPromise promise)
            throws MalformedMessageException {
        if (written instanceof ByteBuf bytes) {
            Optional<Frame> frame = Frame.read(bytes.nioBuffer());
            bytes.release();
            context.write(
                    frame.map(WebSocketTunnel::outgoing)
                            .orElseGet(() -> new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE)),
                    promise);
        } else {
            context.write(written, promise);
        }
    }

    private static WebSocketFrame outgoing(Frame frame) {
        ByteBuf payload = Unpooled.wrappedBuffer(frame.payload().toByteArray());
        return frame.type() == FrameType.PING ? new PingWebSocketFrame(payload) : new TextWebSocketFrame(payload);
    }
}
