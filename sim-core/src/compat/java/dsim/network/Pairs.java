package dsim.network;

import com.google.common.collect.ImmutableList;

/** @deprecated use {@link LinkSelector} */
@Deprecated(since = "0.2.0")
public record Pairs(LinkSelector links) {

    public static Pairs oneWay(NodeSet from, NodeSet to) {
        return new Pairs(LinkSelector.oneWay(from, to));
    }

    public static Pairs between(NodeSet some, NodeSet others) {
        return new Pairs(LinkSelector.between(some, others));
    }

    public static Pairs across(ImmutableList<NodeSet> blocks) {
        return new Pairs(LinkSelector.across(blocks));
    }

    public boolean contains(int from, int to) {
        return links.contains(from, to);
    }

    @Override
    public String toString() {
        return links.toString();
    }
}
