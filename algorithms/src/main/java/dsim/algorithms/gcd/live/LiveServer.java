package dsim.algorithms.gcd.live;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dsim.algorithm.Param;
import dsim.algorithms.election.protocol.IdOrder;
import java.time.Duration;
import java.util.Optional;

/// Members that `serve gcd` runs beside the GCD.
public record LiveServer(
        @Param(value = "number of members that elect", byDefault = "0", min = "0", max = "200")
        int bots,

        @Param(
                value = "which identity wins among the bots; without this option, they elect the largest (the most"
                        + " days) if you name a dialect, or if the GCD demands BEGIN or HOWDY",
                byDefault = "smallest")
        IdOrder order,

        @Param(value = "number of members that greet", byDefault = "0", min = "0", max = "200")
        int members,

        @Param(value = "number of listed members that are dead", byDefault = "0", min = "0", max = "100", bare = "2")
        int deadMembers,

        @Param(value = "adds a member that answers after this time", bare = "1.6s")
        Optional<Duration> slowMember,

        @Param(value = "adds a member that never answers", byDefault = "false")
        boolean hangMember) {

    public String scenario() {
        StringBuilder nodes = new StringBuilder();
        ImmutableList.Builder<String> listed = ImmutableList.builder();
        if (members > 0) {
            nodes.append("  member: {run: gcd-member, count: ").append(members).append("}\n");
            for (int i = 1; i <= members; i++) {
                listed.add("member" + i);
            }
        }
        slowMember.ifPresent(delay -> {
            nodes.append("  slow: {run: gcd-member, params: {answers-after: ")
                    .append(delay.toNanos())
                    .append("ns}}\n");
            listed.add("slow");
        });
        if (hangMember) {
            nodes.append("  hang: {run: gcd-member, params: {answers-after: never}}\n");
            listed.add("hang");
        }
        for (int port = 1; port <= deadMembers; port++) {
            listed.add("'127.0.0.1:" + port + "'");
        }
        if (bots > 0) {
            nodes.append("  bot: {run: gcd-bully, count: ")
                    .append(bots)
                    .append(", start: {every: 200ms}, identity: ")
                    .append(LiveBully.ANY_IDENTITY)
                    .append(", params: {inform-latecomers: true, remember-refusals: true, order: ")
                    .append(Ascii.toLowerCase(order.name()))
                    .append("}}\n");
        }
        return "nodes:\n  gcd: {run: gcd, params: {hosts: local, listed: " + listed.build() + "}}\n" + nodes;
    }
}
