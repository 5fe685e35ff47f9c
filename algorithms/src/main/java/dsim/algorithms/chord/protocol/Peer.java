package dsim.algorithms.chord.protocol;

import com.google.common.base.Strings;
import dsim.actor.Address;
import java.math.BigInteger;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// A member of the ring. A node with several virtual members has one address and several identifiers.
///
/// @param id its place on the ring
/// @param address where its node can be reached
public record Peer(BigInteger id, Address address) {

    private static final int DIGEST_DIGITS = 40;
    private static final int SHOWN_DIGITS = 8;

    /// A short identifier as a decimal number; of a long one the first hexadecimal digits.
    public static String text(BigInteger id) {
        if (id.bitLength() <= Long.SIZE) {
            return id.toString();
        }
        return Strings.padStart(id.toString(16), DIGEST_DIGITS, '0').substring(0, SHOWN_DIGITS) + "…";
    }

    /// Compares the components, as any record does. Lookups do that so often that the slower generated method is
    /// noticeable.
    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof Peer that && address.equals(that.address) && id.equals(that.id));
    }

    @Override
    public int hashCode() {
        return 31 * id.hashCode() + address.hashCode();
    }

    @Override
    public String toString() {
        return text(id);
    }

    /// This peer's position among members that are sorted by identifier; -1 if it is none of them.
    public int positionIn(List<Peer> ring) {
        int found = Collections.binarySearch(ring, this, Comparator.comparing(Peer::id));
        boolean isFirstOfItsId = found > 0 && !ring.get(found - 1).id.equals(id);
        return isFirstOfItsId && ring.get(found).equals(this) ? found : ring.indexOf(this);
    }
}
