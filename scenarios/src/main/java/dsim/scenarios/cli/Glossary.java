package dsim.scenarios.cli;

import com.google.common.collect.ImmutableMap;

/** The words of reports that scenarios do not define, with their meanings. */
final class Glossary {

    static final ImmutableMap<String, String> TERMS = ImmutableMap.<String, String>builder()
            .put(
                    "vacuous",
                    "A run is vacuous if it passed without testing what it was meant to test: a fault had no effect,"
                            + " or a check saw nothing to judge. It exits with 5. Write may-be-idle: true at a fault that"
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
            .put("shrink", "To remove nodes, faults and time from a failing scenario for as long as it still fails.")
            .buildOrThrow();

    private Glossary() {}
}
