package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/// A stored value.
///
/// @param id the identifier of the key
/// @param key the key as text
/// @param value named columns; none after a removal, which is kept so that no older copy replaces it
/// @param version the time of the change in ms by the owner's clock, and later than the version before; 0: not stored
///     yet
public record Entry(BigInteger id, String key, ImmutableMap<String, String> value, long version) {

    /// Entries with at most this many characters fit into a datagram, in any script.
    private static final int BATCH = 20_000;

    public Entry(BigInteger id, String key, ImmutableMap<String, String> value) {
        this(id, key, value, 0);
    }

    /// An entry with the whole digest of its key as identifier.
    public static Entry of(String key, ImmutableMap<String, String> value) {
        return new Entry(IdSpace.LARGEST.hash(key), key, value);
    }

    /// The removal of an entry.
    public static Entry removed(BigInteger id) {
        return new Entry(id, "", ImmutableMap.of());
    }

    /// Whether this is a removal that names no key, and so applies to whichever key has its identifier.
    public boolean isRemovalOfAnyKey() {
        return isRemoved() && key.isEmpty();
    }

    Entry withoutRemovedKey() {
        return isRemoved() ? new Entry(id, "", value, version) : this;
    }

    public boolean isRemoved() {
        return value.isEmpty();
    }

    /// Splits entries into lists that fit into a message each. A larger entry is alone.
    public static List<ImmutableList<Entry>> batches(Iterable<Entry> entries) {
        List<ImmutableList<Entry>> batches = new ArrayList<>();
        List<Entry> batch = new ArrayList<>();
        int size = 0;
        for (Entry entry : entries) {
            if (!batch.isEmpty() && size + entry.size() > BATCH) {
                batches.add(ImmutableList.copyOf(batch));
                batch.clear();
                size = 0;
            }
            batch.add(entry);
            size += entry.size();
        }
        if (!batch.isEmpty()) {
            batches.add(ImmutableList.copyOf(batch));
        }
        return batches;
    }

    private int size() {
        int size = IdSpace.LARGEST.bits() / Byte.SIZE + key.length();
        for (var column : value.entrySet()) {
            size += column.getKey().length() + column.getValue().length() + 2;
        }
        return size;
    }
}
