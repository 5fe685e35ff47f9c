package dsim.algorithms.pickle;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.ByteString;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;

/// A Python value that contains only data. Immutable, and never part of itself.
public sealed interface Pickled {

    record None() implements Pickled {}

    record Bool(boolean value) implements Pickled {}

    /// An `int` of any size.
    record Int(BigInteger value) implements Pickled {}

    record Real(double value) implements Pickled {}

    record Text(String value) implements Pickled {}

    /// A `bytes` or `bytearray`.
    record Bytes(ByteString value) implements Pickled {}

    record Tuple(ImmutableList<Pickled> items) implements Pickled {}

    record Sequence(ImmutableList<Pickled> items) implements Pickled {}

    /// A `dict`, in the order of its entries.
    ///
    /// @param entries their keys contain no list and no dict
    record Dict(ImmutableMap<Pickled, Pickled> entries) implements Pickled {}

    /// The name of a class or function. Only [PickleReader#describe] returns it.
    record Global(String module, String name) implements Pickled {}

    /// The description of a set or an object. Only [PickleReader#describe] returns it.
    ///
    /// @param arguments the arguments of the constructor, then any items as a list, and any entries as a dict
    /// @param state usually a dict of the attributes, or [None]
    /// @param isCall whether Python would call the class, as for a member of an enum, instead of only allocating an
    ///     object
    record Instance(Global type, ImmutableList<Pickled> arguments, Pickled state, boolean isCall) implements Pickled {

        /// The attributes, including slots. A state that is no dict counts as the attribute `state`.
        public ImmutableMap<Pickled, Pickled> attributes() {
            Map<Pickled, Pickled> all = new LinkedHashMap<>();
            ImmutableList<Pickled> parts =
                    state instanceof Tuple pair && pair.items().size() == 2 ? pair.items() : ImmutableList.of(state);
            for (Pickled part : parts) {
                if (part instanceof Dict dict
                        && dict.entries().keySet().stream()
                                .allMatch(key -> key instanceof Text && !all.containsKey(key))) {
                    all.putAll(dict.entries());
                } else if (!(part instanceof None)) {
                    return ImmutableMap.of(of("state"), state);
                }
            }
            return ImmutableMap.copyOf(all);
        }
    }

    static Pickled none() {
        return new None();
    }

    static Pickled of(long value) {
        return new Int(BigInteger.valueOf(value));
    }

    /// A text. Each call creates a new object, which matters for the memo of a pickle.
    static Pickled of(String value) {
        return new Text(value);
    }

    static Pickled tuple(Pickled... items) {
        return new Tuple(ImmutableList.copyOf(items));
    }
}
