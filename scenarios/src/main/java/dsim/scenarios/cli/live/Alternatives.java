package dsim.scenarios.cli.live;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithm.advice.MaybeForeign;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.Transport;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// The other protocols that a live command can speak.
///
/// @param dialects the option that selects a dialect, with its values, if the command has one
/// @param couldUseTcp whether the command uses UDP, but has the option `--transport tcp`
/// @param readers finds the other dialects that could read the first bytes of a caller
/// @param isAnswerFixed whether a server sends the same answer in whichever dialect it is asked
record Alternatives(
        Optional<String> dialects,
        boolean couldUseTcp,
        Function<ByteString, Set<String>> readers,
        boolean isAnswerFixed) {

    static final Alternatives NONE = new Alternatives(Optional.empty(), false, _ -> Set.of(), false);

    private static final Address ANY_NODE = Address.of("127.0.0.1", 1);

    /// Finds readers by trying their codecs.
    ///
    /// @param byDialect the transports of all dialects; called only when a program is not understood
    static Function<ByteString, Set<String>> readers(
            Transport<?> present, Supplier<Map<String, Transport<?>>> byDialect) {
        Supplier<Map<String, Transport<?>>> all = Suppliers.memoize(byDialect::get);
        return bytes -> reads(present, bytes)
                ? Set.of()
                : ImmutableSet.copyOf(
                        Maps.filterValues(all.get(), other -> other.kind() == present.kind() && reads(other, bytes))
                                .keySet());
    }

    /// A caller that sends nothing fits a dialect in which the server speaks first.
    private static <M> boolean reads(Transport<M> transport, ByteString bytes) {
        if (bytes.size() == 0) {
            return transport.onAccept().isPresent();
        }
        try {
            Codec<M> codec = transport.codec(ANY_NODE);
            Optional<Decoded<M>> first = codec.decode(ByteBuffer.wrap(bytes.toByteArray()));
            return first.isPresent()
                    && !(first.get().message() instanceof MaybeForeign message
                            && message.foreignBytes().isPresent());
        } catch (MalformedMessageException | RuntimeException _) {
            return false; // the live host treats both as malformed bytes too
        }
    }

    /// The option with those dialects that could read the first bytes of a caller; empty if none could.
    Optional<String> dialectsFor(ByteString bytes) {
        Set<String> fitting = readers.apply(bytes);
        return fitting.isEmpty() ? Optional.empty() : Optional.of("--dialect " + String.join("|", fitting));
    }
}
