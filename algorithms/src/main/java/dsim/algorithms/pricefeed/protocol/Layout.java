package dsim.algorithms.pricefeed.protocol;

import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.codec.ByteSink;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/// The layout of a quote in a record of 32 bytes. Unused bytes are written as zeros and ignored when read. Timestamps
/// are big-endian, prices little-endian.
public enum Layout {

    /// Timestamp (8 bytes), two currency codes, price (binary64).
    OLD(8, 0, 14),

    /// Two currency codes, price (binary32), timestamp (8 bytes).
    NEW(0, 10, 6);

    /// Bytes of a record.
    public static final int RECORD = 32;

    private final int codesAt;
    private final int timeAt;
    private final int priceAt;

    Layout(int codesAt, int timeAt, int priceAt) {
        this.codesAt = codesAt;
        this.timeAt = timeAt;
        this.priceAt = priceAt;
    }

    /// The nearest price that this layout can represent.
    public double rounded(double price) {
        return this == NEW ? (float) price : price;
    }

    /// Writes a record; the price is rounded.
    public void write(Quote quote, ByteSink out) {
        ByteBuffer bytes = ByteBuffer.allocate(RECORD);
        for (int i = 0; i < Currency.LETTERS; i++) {
            bytes.put(codesAt + i, (byte) quote.base().letter(i));
            bytes.put(codesAt + Currency.LETTERS + i, (byte) quote.in().letter(i));
        }
        bytes.putLong(timeAt, quote.micros());
        bytes.order(ByteOrder.LITTLE_ENDIAN);
        if (this == NEW) {
            bytes.putFloat(priceAt, (float) quote.price());
        } else {
            bytes.putDouble(priceAt, quote.price());
        }
        out.putBytes(bytes.array());
    }

    /// Reads a record. Empty if it is malformed: a code is not three capital letters, both codes are equal, the price
    /// is not a positive finite number, or the timestamp is after [Quote#LATEST].
    ///
    /// @param in big-endian
    /// @param at the index of the record
    public Optional<Quote> read(ByteBuffer in, int at) {
        int codes = at + codesAt;
        for (int i = 0; i < 2 * Currency.LETTERS; i++) {
            if (!Currency.isLetter(in.get(codes + i))) {
                return Optional.empty();
            }
        }
        Currency base = Currency.of(in.get(codes), in.get(codes + 1), in.get(codes + 2));
        Currency priced = Currency.of(in.get(codes + 3), in.get(codes + 4), in.get(codes + 5));
        long micros = in.getLong(at + timeAt);
        double price = this == NEW
                ? Float.intBitsToFloat(Integer.reverseBytes(in.getInt(at + priceAt)))
                : Double.longBitsToDouble(Long.reverseBytes(in.getLong(at + priceAt)));
        return !Quote.isTime(micros) || base.equals(priced) || !Quote.isPrice(price)
                ? Optional.empty()
                : Optional.of(new Quote(micros, base, priced, price));
    }
}
