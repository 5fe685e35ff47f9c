package dsim.algorithm.advice;

import dsim.algorithm.LiveObserver;
import dsim.check.Measurement;
import dsim.random.Seed;

/** Runs one scenario with many seeds. The trials of {@code dsim measure} implement this, because reading a small scenario takes longer than running it. */
public interface SeededTrials {

    /** A scenario that has been read. */
    interface Prepared {

        /** Simulates the scenario for one metric, until the scenario ends or a timer fires after which the observer is done. */
        Measurement measure(String metric, Seed seed, LiveObserver observer);
    }

    /**
     * Reads a scenario.
     *
     * @throws IllegalArgumentException if the scenario is invalid
     */
    Prepared prepare(String yaml);
}
