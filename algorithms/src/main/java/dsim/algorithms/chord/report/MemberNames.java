package dsim.algorithms.chord.report;

import dsim.algorithms.chord.protocol.Peer;

/// How sentences and titles call the members of a ring.
enum MemberNames {
    /// Such as `n9`, or `n9 (28)` with the identifier.
    BY_ADDRESS,
    /// Such as `node 28`.
    BY_ID;

    String of(Peer member) {
        return this == BY_ID ? "node " + member : member.address().name();
    }

    String withId(Peer member) {
        return withId(member.address().name(), member);
    }

    /// The name and the identifier of a member whose node has the given name.
    String withId(String node, Peer member) {
        return this == BY_ID ? of(member) : node + " (" + member + ")";
    }
}
