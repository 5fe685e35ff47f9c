package dsim.scenarios.run.trail;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramObservation.Raised;
import dsim.scenarios.program.ProgramSettings;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds the exception to name if a run with `exceptions: allowed` does not pass. No check reports such an exception,
/// but the thread that it has ended is often the cause.
public final class AllowedExceptions implements StateSink {

    private static final int EXCEPTION_MAX = 160;

    /// The errors of connections in Python and Java. Correct programs raise them too, whenever a peer is down.
    private static final Pattern OF_CONNECTION = Pattern.compile(
            "[\\w.]*(Connect|BrokenPipe|Socket|EOF|[Tt]imeout|NoRouteToHost)|OSError: \\[Errno (101|107|113)\\]");

    private final ImmutableSet<Address> allowed;
    private Optional<String> firstOfConnection = Optional.empty();
    private Optional<String> firstOther = Optional.empty();

    public AllowedExceptions(Scenario scenario) {
        allowed = scenario.nodes(group -> group.program().config() instanceof ProgramSettings settings
                        && settings.exceptions() != ProgramSettings.Exceptions.FAIL)
                .collect(ImmutableSet.toImmutableSet());
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Raised raised && allowed.contains(event.node())) {
            Optional<String> clause = Optional.of(event.node().host() + " raised "
                    + Ascii.truncate(raised.exception(), EXCEPTION_MAX, "...") + " at " + raised.place());
            if (OF_CONNECTION.matcher(raised.exception()).lookingAt()) {
                firstOfConnection = firstOfConnection.or(() -> clause);
            } else {
                firstOther = firstOther.or(() -> clause);
            }
        }
    }

    /// The first exception as a clause. An error of a connection counts only if there was no other exception.
    public Optional<String> first() {
        return firstOther.or(() -> firstOfConnection);
    }

    /// The sentence for a run that has not passed.
    public Optional<String> sentence() {
        return first().map(clause -> clause + ". The scenario allows exceptions, but this one may be the cause.");
    }
}
