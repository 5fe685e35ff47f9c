package dsim.algorithms.pickle;

import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Reads pickles of protocols 0 to 5, one after the other. A pickle ends at its STOP opcode. It may arrive in pieces
/// and is executed when it is complete.
///
/// Any bytes give a value or a [MalformedMessageException], within the limits and in linear time. Opcodes that name a
/// class, call a function or create an object are refused when they arrive, except by [#describe].
///
/// Not thread-safe.
///
/// When it reads a value, dsim also refuses:
///
/// - sets, out-of-band buffers, strings with a lone surrogate, and values that contain themselves;
/// - a pickle that is too long or describes too large a value, since 120 bytes with repeated references can describe
///   2⁴⁰ items;
/// - values that are nested more than 100 levels deep;
/// - dictionary keys that contain more than 1,000 items and characters in total, which are slow to hash and compare;
/// - decimal numbers of more than 4,300 digits, as CPython does.
public final class PickleReader {

    private final PickleLimits limits;
    private Tokens counted;

    public PickleReader(PickleLimits limits) {
        this.limits = limits;
        this.counted = new Tokens(limits.bytes(), true);
    }

    /// Reads the next pickle, if it is complete. Otherwise the next call needs the same bytes and more.
    ///
    /// @param in read from its position, which moves behind the pickle if it is complete
    /// @throws MalformedMessageException if the bytes are not a pickle, or are refused
    public Optional<Pickled> read(ByteBuffer in) throws MalformedMessageException {
        do {
            if (!counted.next(in)) {
                return Optional.empty();
            }
        } while (counted.opcode() != Opcode.STOP);
        byte[] pickle = new byte[counted.end()];
        in.get(pickle);
        counted = new Tokens(limits.bytes(), true);
        return Optional.of(new PickleMachine(limits, pickle, true).run());
    }

    /// Reads a pickle that may also contain sets and objects. An object is only described by the name of its class and
    /// its values.
    ///
    /// @param in read from its position, which moves to the end of the pickle if there is no error
    /// @throws MalformedMessageException also if the pickle is incomplete, or a value contains itself
    public static Pickled describe(PickleLimits limits, ByteBuffer in) throws MalformedMessageException {
        Tokens tokens = new Tokens(limits.bytes(), false);
        do {
            if (!tokens.next(in)) {
                throw new MalformedMessageException("an incomplete pickle: STOP is missing");
            }
        } while (tokens.opcode() != Opcode.STOP);
        byte[] pickle = new byte[tokens.end()];
        in.duplicate().get(pickle);
        Pickled value = new PickleMachine(limits, pickle, false).run();
        in.position(in.position() + pickle.length);
        return value;
    }

    /// Reads a pickle that takes up all bytes.
    ///
    /// @throws MalformedMessageException also if bytes are missing or left over
    public static Pickled read(PickleLimits limits, byte[] pickle) throws MalformedMessageException {
        ByteBuffer in = ByteBuffer.wrap(pickle);
        Pickled value = new PickleReader(limits)
                .read(in)
                .orElseThrow(() -> new MalformedMessageException("an incomplete pickle: STOP is missing"));
        if (in.hasRemaining()) {
            throw new MalformedMessageException(in.remaining() + " bytes after the end of a pickle");
        }
        return value;
    }
}
