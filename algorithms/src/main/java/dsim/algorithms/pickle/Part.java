package dsim.algorithms.pickle;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.codec.MalformedMessageException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A value during the execution of a pickle. Lists and dicts can grow after they have become part of another value, or
/// of themselves, so they are converted at the end.
sealed interface Part {

    /// The largest size of a key: keys are hashed and compared.
    int KEY_SIZE = 1000;

    default Pickled value(PickleLimits limits) throws MalformedMessageException {
        return settle(1, limits).value();
    }

    /// Converts the part.
    ///
    /// @param depth of its position in the whole value, from 1
    Settled settle(int depth, PickleLimits limits) throws MalformedMessageException;

    /// A tuple: converted at once if all its items are.
    static Part tuple(List<Part> items, PickleLimits limits) throws MalformedMessageException {
        Part.Fixed tuple = new Fixed(ImmutableList.copyOf(items));
        return items.stream().allMatch(Settled.class::isInstance) ? tuple.settle(1, limits) : tuple;
    }

    static int checkedSize(long size, PickleLimits limits) throws MalformedMessageException {
        if (size > limits.size()) {
            throw new MalformedMessageException("a pickle of a value larger than " + limits.size());
        }
        return (int) size;
    }

    /// A converted part.
    ///
    /// @param size of the value, written out
    /// @param depth of the value, at least 1
    record Settled(Pickled value, int size, int depth) implements Part {

        @Override
        public Settled settle(int place, PickleLimits limits) {
            return this;
        }
    }

    /// A tuple that contains a list or dict.
    final class Fixed extends Compound {

        private final ImmutableList<Part> items;

        Fixed(ImmutableList<Part> items) {
            this.items = items;
        }

        @Override
        List<Part> parts() {
            return items;
        }

        @Override
        Pickled valueOf(ImmutableList<Pickled> values) {
            return new Pickled.Tuple(values);
        }
    }

    /// A list or dict.
    final class Growing extends Compound {

        private final boolean isDict;
        private final List<Part> parts = new ArrayList<>();

        Growing(boolean isDict) {
            this.isDict = isDict;
        }

        boolean isDict() {
            return isDict;
        }

        void add(Part part) {
            parts.add(part);
        }

        @Override
        List<Part> parts() {
            return parts;
        }

        @Override
        Pickled valueOf(ImmutableList<Pickled> values) {
            if (!isDict) {
                return new Pickled.Sequence(values);
            }
            Map<Pickled, Pickled> entries = new LinkedHashMap<>();
            for (int i = 0; i < values.size(); i += 2) {
                entries.put(values.get(i), values.get(i + 1));
            }
            return new Pickled.Dict(ImmutableMap.copyOf(entries));
        }
    }

    /// A set or an object, which may get items, entries and a state after it was created.
    final class Constructed extends Compound {

        final Growing items = new Growing(false);
        final Growing entries = new Growing(true);
        Part state = new Settled(Pickled.none(), 1, 1);

        private final Part type;
        private final Part arguments;
        private final boolean isCall;

        Constructed(Part type, Part arguments, boolean isCall) {
            this.isCall = isCall;
            this.type = type;
            this.arguments = arguments;
        }

        @Override
        List<Part> parts() {
            List<Part> parts = new ArrayList<>(List.of(type, arguments, state));
            Stream.of(items, entries).filter(added -> !added.parts().isEmpty()).forEach(parts::add);
            return parts;
        }

        @Override
        Pickled valueOf(ImmutableList<Pickled> values) throws MalformedMessageException {
            if (values.get(0) instanceof Pickled.Global name && values.get(1) instanceof Pickled.Tuple given) {
                return StandardClasses.instance(
                        name,
                        ImmutableList.copyOf(Iterables.concat(given.items(), Iterables.skip(values, 3))),
                        values.get(2),
                        isCall);
            }
            throw new MalformedMessageException("an object needs the name of a class and a tuple of arguments");
        }
    }

    /// A part that contains others.
    abstract sealed class Compound implements Part {

        private Optional<Settled> settled = Optional.empty();
        private boolean isSettling;

        abstract List<Part> parts();

        abstract Pickled valueOf(ImmutableList<Pickled> values) throws MalformedMessageException;

        @Override
        public final Settled settle(int place, PickleLimits limits) throws MalformedMessageException {
            if (settled.isEmpty()) {
                settled = Optional.of(settleParts(place, limits));
            }
            return settled.get();
        }

        private Settled settleParts(int place, PickleLimits limits) throws MalformedMessageException {
            if (isSettling) {
                throw new MalformedMessageException("a value that contains itself");
            } else if (place > limits.depth()) {
                throw tooDeep(limits);
            }
            isSettling = true;
            ImmutableList.Builder<Pickled> values = ImmutableList.builder();
            int size = 1;
            int depth = 0;
            for (Part part : parts()) {
                Settled each = part.settle(place + 1, limits);
                values.add(each.value());
                size = checkedSize((long) size + each.size(), limits);
                depth = Math.max(depth, each.depth());
            }
            if (depth >= limits.depth()) {
                throw tooDeep(limits);
            }
            return new Settled(valueOf(values.build()), size, depth + 1);
        }

        private static MalformedMessageException tooDeep(PickleLimits limits) {
            return new MalformedMessageException("a value nested more than " + limits.depth() + " deep");
        }
    }
}
