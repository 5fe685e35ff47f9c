package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;

/** @deprecated use {@link dsim.algorithm.Deployment.NodeGroup} */
@Deprecated
public record Group(String name, ImmutableList<Address> addresses, Values params) {

    public int size() {
        return addresses.size();
    }
}
