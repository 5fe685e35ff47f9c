package dsim.scenarios.model;

import dsim.algorithm.MetricDefinition;
import dsim.check.Linearizable;
import dsim.check.Trigger;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;

/** An expectation of a scenario about its run. */
public sealed interface ExpectationSpec {

    /** The sentence that a report prints if the expectation holds, with {@code {value}} for the observed value; may be empty. */
    String says();

    /** The condition holds after every event. */
    record Always(Check<?> check, String says) implements ExpectationSpec {
        public Always(Check<?> check) {
            this(check, "");
        }
    }

    /**
     * The condition eventually holds.
     *
     * @param within the deadline; empty: the end of the run
     * @param after the trigger; each occurrence restarts the deadline
     */
    record Eventually(Check<?> check, Optional<Duration> within, Trigger after, String says)
            implements ExpectationSpec {
        public Eventually(Check<?> check, Optional<Duration> within, Trigger after) {
            this(check, within, after, "");
        }
    }

    /** The condition holds at the end of the run. */
    record Finally(Check<?> check, String says) implements ExpectationSpec {
        public Finally(Check<?> check) {
            this(check, "");
        }
    }

    /** The condition holds at least once. Shows that the run reaches the intended situation. */
    record Sometimes(Check<?> check, String says) implements ExpectationSpec {
        public Sometimes(Check<?> check) {
            this(check, "");
        }
    }

    /** A metric is within bounds at the end of the run. At least one bound is present, in the unit of the metric. */
    record AtEnd(MetricDefinition measure, OptionalDouble min, OptionalDouble max, String says)
            implements ExpectationSpec {
        public AtEnd(MetricDefinition measure, OptionalDouble min, OptionalDouble max) {
            this(measure, min, max, "");
        }
    }

    /** The operations of all clients are linearizable. */
    record History(Linearizable.Model model, String says) implements ExpectationSpec {
        public History(Linearizable.Model model) {
            this(model, "");
        }
    }
}
