package dsim.scenarios.browser;

/// The border between the simulator and its page. The build generates the class that takes the place of this one. It
/// also exports the public methods of [PageSimulator] to the page, and for each provider of algorithms a function that
/// adds it.
final class Exports {

    private Exports() {}

    /// Reports the [progress][PageProgress] to the page.
    ///
    /// @param nanos the virtual time that the simulation has reached
    /// @param endNanos the time at which the simulation will end, or 0 if that is unknown
    static void progress(int stage, double nanos, double endNanos) {}
}
