package dsim.algorithm;

import dsim.check.Condition;
import java.util.function.BiFunction;

/**
 * A condition that scenarios can name in {@code expect:}.
 *
 * @param name as it is written, such as {@code at-most-one-leader}
 * @param doc says what the check demands and when it is vacuous, in one line without a final full stop
 * @param condition creates a new condition for each run; it may use the shared aggregates of the run
 */
public record CheckDefinition<C>(
        String name, String doc, BiFunction<Deployment<C>, SharedAggregates, Condition> condition) {}
