package dsim.algorithms.pricefeed.wire;

import com.google.common.collect.ImmutableList;
import com.google.common.net.InetAddresses;
import dsim.actor.Address;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Subscribe;
import dsim.algorithms.pricefeed.protocol.Layout;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.Transport;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Optional;

/// The wire format of the price feed. Each message is one datagram; feeds decode requests, subscribers decode quotes.
///
/// A request is an IPv4 address and a port in 6 bytes; further bytes are ignored. Quotes are 1 to {@value Quotes#MOST}
/// records of 32 bytes; nothing in them names their [Layout]. A malformed record is skipped; a datagram of another
/// length is malformed as a whole.
///
/// For each datagram, the detector chooses the layout that gives more valid records, and it drops the invalid records.
/// A valid record contains a positive, finite price, two different currency codes of three capital letters, and a time
/// no later than the year 2262.
///
/// @param isFeed whether this is the end of the feed
/// @param layout of the quotes; empty, for a subscriber: each datagram is decoded in the layout that yields more quotes
public record FeedWire(boolean isFeed, Optional<Layout> layout) implements Transport<FeedMessage> {

    private static final int REQUEST = 6;
    private static final int HOST = 4;

    public FeedWire {
        if (isFeed && layout.isEmpty()) {
            throw new IllegalArgumentException("a feed publishes in one layout");
        }
    }

    /// The end of a feed that publishes in a layout.
    public static FeedWire ofFeed(Layout layout) {
        return new FeedWire(true, Optional.of(layout));
    }

    /// The end of a subscriber that accepts one layout, or both.
    public static FeedWire ofSubscriber(Optional<Layout> layout) {
        return new FeedWire(false, layout);
    }

    @Override
    public Kind kind() {
        return Kind.DATAGRAM;
    }

    @Override
    public Codec<FeedMessage> codec(Address self) {
        return new FeedCodec();
    }

    private final class FeedCodec implements Codec<FeedMessage> {

        @Override
        public void encode(FeedMessage message, ByteSink out) {
            if (message instanceof Subscribe subscribe) {
                out.putBytes(host(subscribe.at().host()));
                out.putShort(subscribe.at().port());
            } else if (message instanceof Quotes quotes) {
                quotes.quotes().forEach(quote -> layout.orElse(Layout.OLD).write(quote, out));
                for (int i = 0; i < quotes.malformed(); i++) {
                    out.putBytes(new byte[Layout.RECORD]);
                }
            } else {
                throw new AssertionError("unhandled: " + message);
            }
        }

        @Override
        public Optional<Decoded<FeedMessage>> decode(ByteBuffer in) throws MalformedMessageException {
            FeedMessage message = isFeed ? subscribe(in) : quotes(in);
            in.position(in.limit());
            return Optional.of(new Decoded<>(Optional.empty(), message));
        }
    }

    private static byte[] host(String host) {
        InetAddress address = InetAddresses.isInetAddress(host)
                ? InetAddresses.forString(host)
                : InetAddresses.forString(Subscribe.SENDER);
        if (!(address instanceof Inet4Address)) {
            throw new IllegalArgumentException("a price feed supports IPv4 subscribers only, not " + host);
        }
        return address.getAddress();
    }

    private static Subscribe subscribe(ByteBuffer in) throws MalformedMessageException {
        int at = in.position();
        if (in.remaining() < REQUEST) {
            throw new MalformedMessageException("a request must have 6 bytes, not " + in.remaining());
        }
        int port = in.getShort(at + HOST) & 0xffff;
        if (port == 0) {
            throw new MalformedMessageException("a request for port 0");
        }
        return new Subscribe(Address.of(InetAddresses.fromInteger(in.getInt(at)).getHostAddress(), port));
    }

    private Quotes quotes(ByteBuffer in) throws MalformedMessageException {
        int size = in.remaining();
        if (size == 0 || size % Layout.RECORD != 0 || size > Quotes.MOST * Layout.RECORD) {
            throw new MalformedMessageException(
                    "a datagram must have 1 to " + Quotes.MOST + " records of 32 bytes, not " + size + " bytes");
        }
        if (layout.isPresent()) {
            return quotes(in, layout.get());
        }
        boolean looksNew = Currency.isLetter(in.get(in.position()));
        Quotes likely = quotes(in, looksNew ? Layout.NEW : Layout.OLD);
        if (likely.malformed() == 0) {
            return likely;
        }
        Quotes unlikely = quotes(in, looksNew ? Layout.OLD : Layout.NEW);
        return unlikely.malformed() < likely.malformed() ? unlikely : likely;
    }

    private static Quotes quotes(ByteBuffer in, Layout layout) {
        ImmutableList.Builder<Quote> quotes = ImmutableList.builder();
        int malformed = 0;
        for (int at = in.position(); at < in.limit(); at += Layout.RECORD) {
            Optional<Quote> quote = layout.read(in, at);
            if (quote.isPresent()) {
                quotes.add(quote.get());
            } else {
                malformed++;
            }
        }
        return new Quotes(quotes.build(), malformed);
    }
}
