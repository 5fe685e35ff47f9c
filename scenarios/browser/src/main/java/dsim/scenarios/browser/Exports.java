package dsim.scenarios.browser;

/// The border between the simulator and its page. The build generates the class that takes the place of this one. It
/// also exports the public methods of [PageSimulator] to the page, and for each provider of algorithms a function that
/// adds it.
@SuppressWarnings("DoNotCallSuggester")
final class Exports {

    private Exports() {}

    /// Reports to the page how much of a run is over, from 0 to 1.
    static void progress(double share) {
        throw new UnsupportedOperationException();
    }
}
