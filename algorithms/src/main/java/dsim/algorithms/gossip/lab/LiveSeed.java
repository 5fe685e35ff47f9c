package dsim.algorithms.gossip.lab;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.trace.TraceEvent;

/** Tells {@code live gossip-seed} at which addresses the peers look for seeds. */
record LiveSeed(ImmutableList<Address> listedAddresses) implements AdvisingObserver {

    @Override
    public void on(TraceEvent event) {}
}
