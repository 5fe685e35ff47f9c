package dsim.network;

/// A model of loss. Formulas and sources: `docs/network.md`.
///
/// Bursts need 32 to 64 bytes of memory for each pair of nodes that has exchanged a message.
public sealed interface Loss {

    /// The share of lost messages in the long run, 0 to 1.
    double share();

    /// Returns the model of a link that loses nothing.
    static Loss none() {
        return independent(0);
    }

    /// Independent loss of each message.
    ///
    /// @param probability 0 to 1
    /// @throws IllegalArgumentException if it is out of range
    static Loss independent(double probability) {
        return new Independent(probability);
    }

    /// Loss in bursts only.
    ///
    /// @param pBad the probability that a burst begins at a message, 0 to 1
    /// @param meanLength the mean number of messages in a burst, at least 1
    /// @param lossBad the probability that a message in a burst is lost, 0 to 1
    /// @throws IllegalArgumentException if one of them is out of range
    static Loss bursts(double pBad, double meanLength, double lossBad) {
        return new Bursts(pBad, meanLength, lossBad);
    }

    record Independent(double probability) implements Loss {

        /// Checks the range.
        public Independent {
            Probability.check("a loss", probability);
        }

        @Override
        public double share() {
            return probability;
        }
    }

    /// The model of Gilbert and Elliott. The state of a link, in a burst or not, changes at its messages. The first
    /// message is in a burst with the long-term probability.
    record Bursts(double pBad, double meanLength, double lossBad) implements Loss {

        /// Checks the ranges.
        public Bursts {
            Probability.check("p-bad", pBad);
            Probability.check("loss-bad", lossBad);
            if (!(meanLength >= 1 && meanLength < Double.POSITIVE_INFINITY)) {
                throw new IllegalArgumentException(
                        "the mean-length of a burst must be finite and at least 1, not " + meanLength);
            }
        }

        /// The share of messages in bursts in the long run.
        double shareBad() {
            return pBad / (pBad + 1 / meanLength);
        }

        /// Whether a message is in a burst. Very small and very large random numbers give the same result in both
        /// states, so that two different histories of a link soon become equal.
        ///
        /// @param wasBad whether the message before was
        /// @param unit a random number for the message, in [0, 1)
        boolean isBad(boolean wasBad, double unit) {
            return unit < (wasBad ? 1 - 1 / meanLength : pBad);
        }

        @Override
        public double share() {
            return shareBad() * lossBad;
        }
    }
}
