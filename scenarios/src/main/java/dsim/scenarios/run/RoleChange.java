package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A change of the nodes that hold a role.
///
/// @param atNanos the virtual time of the change
/// @param role the name of the role, such as `leader`
/// @param holders the new holders, in the order in which they acquired the role
public record RoleChange(long atNanos, String role, ImmutableList<Address> holders) {

    /// The periods in which nodes held a role, sorted by end; open periods are last.
    public static ImmutableList<NodeSpan> spans(List<RoleChange> changes) {
        ImmutableList.Builder<NodeSpan> spans = ImmutableList.builder();
        Map<String, Map<Address, Long>> holding = new LinkedHashMap<>();
        for (RoleChange change : changes) {
            Map<Address, Long> since = holding.computeIfAbsent(change.role(), _ -> new LinkedHashMap<>());
            Set<Address> holders = ImmutableSet.copyOf(change.holders());
            since.entrySet().removeIf(holder -> {
                boolean isOver = !holders.contains(holder.getKey());
                if (isOver) {
                    spans.add(new NodeSpan(holder.getKey(), holder.getValue(), change.atNanos(), change.role()));
                }
                return isOver;
            });
            change.holders().forEach(holder -> since.putIfAbsent(holder, change.atNanos()));
        }
        holding.forEach((role, since) ->
                since.forEach((node, from) -> spans.add(new NodeSpan(node, from, Long.MAX_VALUE, role))));
        return spans.build();
    }
}
