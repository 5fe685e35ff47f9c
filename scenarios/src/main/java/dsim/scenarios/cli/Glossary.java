package dsim.scenarios.cli;

import com.google.common.collect.ImmutableMap;

/** The words of reports that scenarios do not define, with their meanings. */
final class Glossary {

    static final ImmutableMap<String, String> TERMS = ImmutableMap.<String, String>builder()
            .put(
                    "vacuous",
                    "A run is vacuous if no check failed, but something was not tested: a fault had no effect, or a check"
                            + " judged nothing or left out a running node. It exits with 5. Write may-be-idle: true at a fault that"
                            + " need not have an effect.")
            .put(
                    "inconclusive",
                    "There is too little data for a verdict, for example because a search ended at its time limit.")
            .put("diverged", "A replay differs from its record, or two compared runs differ. The exit code is 3.")
            .put("unreachable", "The other program of a live run did not answer. The exit code is 4.")
            .put(
                    "digest",
                    "A hash of all events of a run. Two runs with the same digest had the same events at the same"
                            + " times.")
            .put(
                    "seed",
                    "The number from which a run draws all its random choices: the same scenario and seed give the"
                            + " same run. In gossip, a seed is also a server that lists the peers, and in BitTorrent a"
                            + " peer that has the whole file.")
            .put("event", "One step of a run: a message is sent, arrives or is lost, a timer fires, or a node crashes.")
            .put(
                    "record",
                    "The folder that 'run' leaves, with the scenario, the seed and the results. 'replay' repeats the"
                            + " run and compares.")
            .put("recording", "The file that --record keeps of a live run. 'replay' repeats it in the simulator.")
            .put(
                    "journal",
                    "The file in which 'sweep' keeps its finished runs, so that it can continue after an interruption.")
            .put(
                    "live",
                    "The command 'live' runs on real sockets. The option --live puts the simulator into an HTML"
                            + " report, so that a reader can change the run.")
            .put(
                    "alpha",
                    "The exponent α of a power law: the share of peers with k links falls like k to the power of -α."
                            + " 'measure alpha' estimates it and tests whether there is such a law.")
            .put(
                    "usual-fit",
                    "The estimate of α that Python's powerlaw.Fit(degrees) gives. It treats degrees as continuous,"
                            + " which overestimates α; the discrete fit is the one to quote.")
            .put(
                    "top-half",
                    "The rule by which a new gossip peer connects to the half of the known peers that have the most"
                            + " links. It spreads the degrees evenly, so it gives no power law. 'explain attach' lists the"
                            + " other rules.")
            .put(
                    "top-half-exclusive",
                    "The rule top-half, where the newcomer does not count itself among the peers whose half it takes. It gives no power law either.")
            .put(
                    "uniform",
                    "The rule by which a new gossip peer connects to random peers, all equally likely. The share of peers falls exponentially with the degree, which is no power law. For a latency, uniform is the distribution of A..B.")
            .put(
                    "preferential",
                    "The rule by which a new gossip peer with m links selects a peer that has k links with the weight k + a (Barabási and Albert for a = 0). Large degrees follow a power law with α = 3 + a/m.")
            .put(
                    "capped-random",
                    "The rule by which a new gossip peer connects to random peers that have fewer than most-links links. Nearly all peers end with that many, so it gives no power law.")
            .put(
                    "everybody",
                    "The rule by which a new gossip peer connects to all known peers, so that all have the same degree.")
            .put(
                    "discrete-fit",
                    "The estimate of α to quote. It treats degrees as whole numbers, and fits the tail from the degree x_min up by maximum likelihood (Clauset, Shalizi and Newman 2009). It has a meaning only if the test finds a power law.")
            .put("shrink", "To remove nodes, faults and time from a failing scenario for as long as it still fails.")
            .buildOrThrow();

    /** What the groups of shipped scenarios are about. */
    static final ImmutableMap<String, String> GROUPS = ImmutableMap.<String, String>builder()
            .put("arbitrage", "profitable cycles in the rates of a price feed")
            .put("berkeley", "clocks that agree on their average")
            .put("bitcoin", "fetching a block, and the spread of a tampered one")
            .put("bully", "leader election: the highest live node wins")
            .put("chang-roberts", "leader election on a ring that forwards only higher ids")
            .put("chord", "a distributed hash table on a ring")
            .put("clocks", "clocks that follow a time server, and their errors")
            .put("cristian", "an exercise on clocks that follow a time server")
            .put("gcd", "greetings and elections at a Group Coordinator Daemon")
            .put("gossip", "an overlay that spreads messages and detects crashes")
            .put("raft", "a replicated log with an elected leader")
            .put("ring", "leader election in two laps of a ring")
            .put("torrent", "distributing a file with BitTorrent")
            .put("uppercase", "a first client and server, over UDP and TCP")
            .buildOrThrow();

    private Glossary() {}
}
