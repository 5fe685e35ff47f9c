package dsim.scenarios.program.watch;

import java.util.HashMap;
import java.util.Map;

/**
 * Recognizes what a program writes to several outputs, such as the screen and a log, in whatever order and format. A statement
 * counts as often as the output has it that has it most often.
 */
final class Copies<T> {

    private final Map<T, Map<String, Integer>> countsByOutput = new HashMap<>();

    /** Counts a statement, and returns whether it is no copy of one in another output. */
    boolean isNew(String output, T statement) {
        Map<String, Integer> counts = countsByOutput.computeIfAbsent(statement, any -> new HashMap<>());
        int most = counts.values().stream().max(Integer::compare).orElse(0);
        return counts.merge(output, 1, Integer::sum) > most;
    }
}
