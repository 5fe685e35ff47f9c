package dsim.algorithms.gossip.lab;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithms.gossip.metrics.DeathReports;
import dsim.document.Section;
import dsim.trace.TraceEvent;

/** Tells {@code live gossip-seed} at which addresses the peers look for seeds, and reports which peers the seed has removed. */
record LiveSeed(ImmutableList<Address> listedAddresses, DeathReports deaths) implements AdvisingObserver {

    LiveSeed(ImmutableList<Address> listedAddresses) {
        this(listedAddresses, new DeathReports(noPeer -> 0));
    }

    @Override
    public void on(TraceEvent event) {
        deaths.on(event);
    }

    @Override
    public ImmutableList<Section> sections() {
        return deaths.sections();
    }
}
