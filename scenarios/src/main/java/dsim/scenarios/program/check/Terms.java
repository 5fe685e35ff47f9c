package dsim.scenarios.program.check;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import java.math.BigInteger;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The terms in which nodes claim to lead. A higher term ends the role of a former leader, even if that node prints
/// nothing.
///
/// The fault `crash: leader` and the condition `has-leader` refer to the leader with the highest term. A term may
/// consist of several numbers, such as `3.1`, which are compared from left to right.
///
/// For the conditions `at-most-one-leader`, `two-leaders` and `leader-agreed`, an old leader still leads until it
/// prints that it has stepped down. But if all `watch` rules about leaders use `leader: self`, dsim assumes that the
/// old leader steps down when another node is elected in a higher term.
final class Terms {

    private static final Splitter NUMBERS =
            Splitter.on(CharMatcher.inRange('0', '9').negate()).omitEmptyStrings();

    /// A term may consist of several numbers, like the ballot `(3, 1)` of Paxos.
    private static final Comparator<Iterable<BigInteger>> ORDER =
            Comparators.lexicographical(Comparator.<BigInteger>naturalOrder());

    private final Map<Address, List<BigInteger>> claims = new LinkedHashMap<>();
    private final Map<Address, List<BigInteger>> superseded = new HashMap<>();

    void onClaim(Address node, String term) {
        List<BigInteger> numbers =
                NUMBERS.splitToList(term).stream().map(BigInteger::new).toList();
        claims.put(node, numbers);
        List<BigInteger> highest = Collections.max(claims.values(), ORDER);
        superseded.putAll(Maps.filterValues(claims, each -> ORDER.compare(each, highest) < 0));
    }

    void onDown(Address node) {
        claims.remove(node);
        superseded.remove(node);
    }

    /// Whether another node has claimed a higher term than the latest term of this node.
    boolean isSuperseded(Address node) {
        return claims.containsKey(node) && claims.get(node).equals(superseded.get(node));
    }
}
