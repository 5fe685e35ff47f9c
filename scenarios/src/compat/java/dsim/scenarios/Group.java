package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;

/** @deprecated use {@link dsim.algorithm.Deployment.NodeGroup} */
@Deprecated(since = "0.2.0")
public record Group(String name, ImmutableList<Address> addresses, Values params) {

    public int size() {
        return addresses.size();
    }
}
