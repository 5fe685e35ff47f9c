package dsim.algorithms.pickle;

import com.google.common.primitives.Bytes;
import dsim.actor.ByteString;
import dsim.algorithms.pickle.Pickled.Bool;
import dsim.algorithms.pickle.Pickled.Dict;
import dsim.algorithms.pickle.Pickled.Int;
import dsim.algorithms.pickle.Pickled.None;
import dsim.algorithms.pickle.Pickled.Real;
import dsim.algorithms.pickle.Pickled.Sequence;
import dsim.algorithms.pickle.Pickled.Text;
import dsim.algorithms.pickle.Pickled.Tuple;
import dsim.codec.ByteSink;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Writes pickles of protocols 2 to 5, byte for byte as CPython does. A text, byte string, tuple, list or dict that
/// occurs again as the same object, not an equal one, is written as a reference.
public final class PickleWriter {

    /// The default of Python 3.8 to 3.13.
    public static final int DEFAULT_PROTOCOL = 4;

    private static final int BATCH = 1000;
    private static final int FRAME_TARGET = 64 * 1024;
    private static final int FRAME_LEAST = 4;

    private final int protocol;
    private final ByteSink out;
    private final ByteSink body = new ByteSink();
    private final Map<Pickled, List<Memo>> memos = new HashMap<>();
    private int memoized;

    /// An object that was written before, and its index in the memo.
    private record Memo(Pickled value, int index) {}

    private PickleWriter(int protocol, ByteSink out) {
        this.protocol = protocol;
        this.out = out;
    }

    /// Writes a value.
    ///
    /// @param protocol 2 to 5
    /// @throws IllegalArgumentException for other protocols, and for bytes in protocol 2, which would need a call
    public static void write(Pickled value, int protocol, ByteSink out) {
        if (protocol < 2 || protocol > 5) {
            throw new IllegalArgumentException("the pickle protocol must be 2 to 5, not " + protocol);
        }
        new PickleWriter(protocol, out).write(value);
    }

    /// The bytes of a value.
    ///
    /// @throws IllegalArgumentException as [#write]
    public static byte[] bytes(Pickled value, int protocol) {
        ByteSink out = new ByteSink();
        write(value, protocol, out);
        return out.toByteArray();
    }

    private void write(Pickled value) {
        out.putByte(Opcode.PROTO.code);
        out.putByte(protocol);
        save(value);
        put(Opcode.STOP);
        endFrame();
    }

    private void save(Pickled value) {
        switch (value) {
            case None _ -> put(Opcode.NONE);
            case Bool bool -> put(bool.value() ? Opcode.NEWTRUE : Opcode.NEWFALSE);
            case Int integer -> integer(integer.value());
            case Real real -> {
                put(Opcode.BINFLOAT);
                body.putLong(Double.doubleToRawLongBits(real.value()));
            }
            case Text text -> saveOnce(text, () -> text(text));
            case Pickled.Bytes bytes -> saveOnce(bytes, () -> bytes(bytes));
            case Tuple tuple -> saveOnce(tuple, () -> tuple(tuple));
            case Sequence list ->
                saveOnce(list, () -> {
                    put(Opcode.EMPTY_LIST);
                    memoize(list);
                    list(list);
                });
            case Dict dict ->
                saveOnce(dict, () -> {
                    put(Opcode.EMPTY_DICT);
                    memoize(dict);
                    dict(dict);
                });
            case Pickled.Global _, Pickled.Instance _ -> throw new AssertionError("never written: " + value);
        }
        if (body.length() >= FRAME_TARGET) {
            endFrame();
        }
    }

    /// Writes an object that the memo does not contain yet, and otherwise refers to the memo.
    private void saveOnce(Pickled value, Runnable write) {
        int index = indexOf(value);
        if (index >= 0) {
            putCount(Opcode.BINGET, Opcode.LONG_BINGET, index);
        } else {
            write.run();
        }
    }

    private void integer(BigInteger value) {
        if (value.bitLength() < Integer.SIZE) {
            int small = value.intValue();
            if (small >= 0 && small <= 0xff) {
                put(Opcode.BININT1);
                body.putByte(small);
            } else if (small >= 0 && small <= 0xffff) {
                put(Opcode.BININT2);
                putLittle(small, 2);
            } else {
                put(Opcode.BININT);
                putLittle(small, 4);
            }
            return;
        }
        byte[] bytes = value.toByteArray();
        Bytes.reverse(bytes);
        putCount(Opcode.LONG1, Opcode.LONG4, bytes.length);
        body.putBytes(bytes);
    }

    private void text(Text text) {
        byte[] bytes = text.value().getBytes(StandardCharsets.UTF_8);
        if (protocol >= 4 && bytes.length <= 0xff) {
            put(Opcode.SHORT_BINUNICODE);
            body.putByte(bytes.length);
            body.putBytes(bytes);
        } else {
            counted(Opcode.BINUNICODE, bytes);
        }
        memoize(text);
    }

    private void bytes(Pickled.Bytes value) {
        if (protocol < 3) {
            throw new IllegalArgumentException("protocol 2 writes bytes as a call: use 3 or more");
        }
        ByteString bytes = value.value();
        if (bytes.size() <= 0xff) {
            put(Opcode.SHORT_BINBYTES);
            body.putByte(bytes.size());
            body.putBytes(bytes);
        } else {
            counted(Opcode.BINBYTES, bytes.toByteArray());
        }
        memoize(value);
    }

    /// An object as long as a frame is written outside of frames.
    private void counted(Opcode opcode, byte[] bytes) {
        boolean isOutside = bytes.length >= FRAME_TARGET;
        if (isOutside) {
            endFrame();
        }
        put(opcode);
        putLittle(bytes.length, 4);
        body.putBytes(bytes);
        if (isOutside) {
            flush();
        }
    }

    private void tuple(Tuple tuple) {
        int size = tuple.items().size();
        if (size == 0) {
            put(Opcode.EMPTY_TUPLE);
            return;
        } else if (size > 3) {
            put(Opcode.MARK);
        }
        tuple.items().forEach(this::save);
        put(
                switch (size) {
                    case 1 -> Opcode.TUPLE1;
                    case 2 -> Opcode.TUPLE2;
                    case 3 -> Opcode.TUPLE3;
                    default -> Opcode.TUPLE;
                });
        memoize(tuple);
    }

    private void list(Sequence list) {
        int size = list.items().size();
        if (size == 1) {
            save(list.items().getFirst());
            put(Opcode.APPEND);
            return;
        }
        for (int from = 0; from < size; from += BATCH) {
            put(Opcode.MARK);
            list.items().subList(from, Math.min(size, from + BATCH)).forEach(this::save);
            put(Opcode.APPENDS);
        }
    }

    /// Writes a dictionary in batches. As in CPython, an empty batch follows if the last one is full.
    private void dict(Dict dict) {
        List<Map.Entry<Pickled, Pickled>> entries =
                new ArrayList<>(dict.entries().entrySet());
        int size = entries.size();
        if (size == 1) {
            save(entries.getFirst());
            put(Opcode.SETITEM);
            return;
        }
        for (int from = 0; size > 0 && from <= size; from += BATCH) {
            put(Opcode.MARK);
            entries.subList(from, Math.min(size, from + BATCH)).forEach(this::save);
            put(Opcode.SETITEMS);
        }
    }

    private void save(Map.Entry<Pickled, Pickled> entry) {
        save(entry.getKey());
        save(entry.getValue());
    }

    // ---- memo

    @SuppressWarnings("ReferenceEquality") // the same object, as in Python
    private int indexOf(Pickled value) {
        for (Memo memo : memos.getOrDefault(value, List.of())) {
            if (memo.value() == value) {
                return memo.index();
            }
        }
        return -1;
    }

    private void memoize(Pickled value) {
        if (protocol >= 4) {
            put(Opcode.MEMOIZE);
        } else {
            putCount(Opcode.BINPUT, Opcode.LONG_BINPUT, memoized);
        }
        memos.computeIfAbsent(value, _ -> new ArrayList<>(1)).add(new Memo(value, memoized++));
    }

    // ---- bytes

    private void put(Opcode opcode) {
        body.putByte(opcode.code);
    }

    private void putCount(Opcode byOne, Opcode byFour, int count) {
        put(count <= 0xff ? byOne : byFour);
        putLittle(count, count <= 0xff ? 1 : 4);
    }

    private void putLittle(int value, int bytes) {
        for (int i = 0; i < bytes; i++) {
            body.putByte(value >>> (8 * i));
        }
    }

    private void endFrame() {
        if (protocol >= 4 && body.length() >= FRAME_LEAST) {
            out.putByte(Opcode.FRAME.code);
            out.putLong(Long.reverseBytes(body.length()));
        }
        flush();
    }

    private void flush() {
        out.putBytes(body.toByteArray());
        body.clear();
    }
}
