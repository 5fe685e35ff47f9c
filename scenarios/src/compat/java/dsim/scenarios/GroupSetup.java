package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;

/** @deprecated use {@link dsim.algorithm.GroupContext} */
@Deprecated(since = "0.2.0")
public record GroupSetup(
        String group,
        ImmutableMap<String, ImmutableList<Address>> groups,
        ImmutableMap<Address, ImmutableMap<String, Long>> identities,
        Values params) {

    public ImmutableList<Address> everybody() {
        return groups.values().stream().flatMap(ImmutableList::stream).collect(ImmutableList.toImmutableList());
    }

    public ImmutableList<Address> nodes() {
        return groups.getOrDefault(group, ImmutableList.of());
    }
}
