package dsim.network;

/// Checks probabilities.
final class Probability {

    private Probability() {}

    /// Checks a probability.
    ///
    /// @param what names it in the exception
    /// @throws IllegalArgumentException if it is not 0 to 1
    static void check(String what, double probability) {
        if (!(probability >= 0 && probability <= 1)) {
            throw new IllegalArgumentException(what + " must be a probability from 0 to 1, not " + probability);
        }
    }
}
