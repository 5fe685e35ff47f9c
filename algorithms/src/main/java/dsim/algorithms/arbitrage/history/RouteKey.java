package dsim.algorithms.arbitrage.history;

import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.algorithms.arbitrage.protocol.Step;
import java.util.List;

/**
 * Stands for the {@linkplain Cycle#currencies currencies} of a cycle in a map. Each new quote reprices several cycles,
 * and this key is quicker than a list.
 */
record RouteKey(Cycle cycle) {

    @Override
    public boolean equals(Object other) {
        if (!(other instanceof RouteKey that)) {
            return false;
        }
        List<Step> own = cycle.steps();
        List<Step> others = that.cycle.steps();
        boolean isEqual = own.size() == others.size();
        for (int i = 0; isEqual && i < own.size(); i++) {
            isEqual = own.get(i).from().equals(others.get(i).from());
        }
        return isEqual;
    }

    @Override
    public int hashCode() {
        int hash = 0;
        for (int i = 0; i < cycle.steps().size(); i++) {
            hash = 31 * hash + cycle.steps().get(i).from().hashCode();
        }
        return hash;
    }
}
