package dsim.algorithm.advice;

import java.time.Duration;

/// The configuration of a node that can play a script. A run with `stop.at-least` lasts until the script has ended.
public interface Scripted {

    /// The time from the first line of the script to the last line; zero without a script.
    Duration scriptLength();
}
