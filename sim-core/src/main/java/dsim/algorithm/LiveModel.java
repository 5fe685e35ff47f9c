package dsim.algorithm;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.trace.TraceSink;
import java.time.Duration;

/// Describes the other programs of a recorded live run as nodes of a scenario, for `export --format scenario`. It sees
/// the events of the recording as a [LiveObserver] does.
public interface LiveModel extends TraceSink {

    /// Parts of a scenario, in YAML.
    ///
    /// @param lead how long the other nodes run before the recorded ones start
    /// @param keys replace keys of the recorded group, such as `identity` or `params.feed`; an empty value removes
    ///     its key
    /// @param nodes the further entries of `nodes`
    /// @param omitted sentences on what could not be carried over
    record Parts(
            Duration lead,
            ImmutableMap<String, String> keys,
            ImmutableList<String> nodes,
            ImmutableList<String> faults,
            ImmutableList<String> expect,
            ImmutableList<String> omitted) {}

    /// Whether a message of another program answers the last one that it was sent. Only such round trips give the
    /// latency of the scenario, so a message that comes at a time of its own is no answer.
    default boolean isAnswer(Object request, Object message) {
        return true;
    }

    /// Returns the number of one-way trips from a request to its answer: 2, or 4 if each request opens a TCP
    /// connection.
    default int crossingsPerAnswer() {
        return 2;
    }

    /// Whether the scenario has no room for further events, so that the model ends here. Internal: may change in any
    /// release.
    default boolean isFull() {
        return false;
    }

    /// The parts, after the last event.
    ///
    /// @throws IllegalArgumentException with the reason if the recording has too little for a scenario
    Parts parts();
}
