package dsim.algorithms.pickle;

import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Splits a pickle into opcodes with their operands. An incomplete one is read again when more bytes have arrived.
final class Tokens {

    private final int limit;
    private final boolean isDataOnly;

    private int at;
    private int searched;
    private Opcode opcode = Opcode.STOP;
    private int from;
    private int to;

    /// Begins at the start of a pickle, which may have at most `limit` bytes.
    Tokens(int limit, boolean isDataOnly) {
        this.isDataOnly = isDataOnly;
        this.limit = limit;
    }

    /// Moves to the next token.
    ///
    /// @param in the pickle from its first byte, as far as it has arrived
    /// @return false if more bytes are needed
    boolean next(ByteBuffer in) throws MalformedMessageException {
        int length = in.remaining();
        if (at >= length) {
            return more(at + 1L);
        }
        opcode = Opcode.of(in.get(in.position() + at), at, isDataOnly);
        from = at + 1;
        if (opcode.operand == Opcode.Operand.LINE) {
            return line(in);
        } else if (opcode.operand == Opcode.Operand.TWO_LINES) {
            boolean hasFirst = line(in);
            return hasFirst && line(in);
        }
        int width = opcode.operand.width();
        if (length - from < width) {
            return more((long) from + width);
        }
        long end = from + (long) width;
        if (opcode.operand.isCounted()) {
            long count = number(in, from, width);
            if (count < 0 || count > limit) {
                throw new MalformedMessageException(opcode + " at byte " + at + " counts "
                        + Long.toUnsignedString(count) + " bytes, and a pickle has " + limit + " at most");
            }
            from += width;
            end = from + count;
        }
        if (end > length) {
            return more(end);
        }
        to = (int) end;
        at = to;
        searched = at;
        return true;
    }

    private boolean line(ByteBuffer in) throws MalformedMessageException {
        for (searched = Math.max(searched, from); searched < in.remaining(); searched++) {
            if (in.get(in.position() + searched) == '\n') {
                to = searched;
                at = searched + 1;
                searched = at;
                return true;
            }
        }
        return more(searched + 1L);
    }

    /// Checks that the missing bytes are within the limit.
    private boolean more(long needed) throws MalformedMessageException {
        if (needed > limit) {
            throw new MalformedMessageException("a pickle of more than " + limit + " bytes");
        }
        return false;
    }

    /// A little-endian number of 1, 2 or 4 bytes, unsigned, or of 8 bytes, signed.
    static long number(ByteBuffer in, int from, int width) {
        ByteBuffer little = in.slice(in.position() + from, width).order(ByteOrder.LITTLE_ENDIAN);
        return switch (width) {
            case 1 -> little.get() & 0xff;
            case 2 -> little.getShort() & 0xffff;
            case 4 -> little.getInt() & 0xffff_ffffL;
            case 8 -> little.getLong();
            default -> throw new AssertionError("no width: " + width);
        };
    }

    Opcode opcode() {
        return opcode;
    }

    /// The start of its operand, after the length if it has one.
    int from() {
        return from;
    }

    /// The end of its operand, without a line end.
    int to() {
        return to;
    }

    /// The start of the next token.
    int end() {
        return at;
    }
}
