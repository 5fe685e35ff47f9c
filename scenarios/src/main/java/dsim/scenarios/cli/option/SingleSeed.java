package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.console.Console;
import java.util.List;
import java.util.function.UnaryOperator;

/** Helps users who write {@code --seeds 20} for twenty seeds, although it selects only the seed 20. */
public final class SingleSeed {

    private static final String OPTION = "--seeds";

    private SingleSeed() {}

    /** Says how to get many seeds, if the value of {@code --seeds} may be meant as a count. */
    public static void warn(Console console, String value) {
        if (mayBeCount(value)) {
            console.report("this is only the seed " + value + ". For " + value + " seeds, write --seeds 1.." + value);
        }
    }

    /** Writes {@code --seeds 20} as {@code --seeds 20..20}, for a command that repeats the same runs. */
    public static ImmutableList<String> asRange(List<String> arguments) {
        return replaced(arguments, seed -> seed + ".." + seed);
    }

    /** Writes {@code --seeds 20} as {@code --seeds 1..20}, for a command that dsim suggests after a mistake. */
    static ImmutableList<String> asCount(List<String> arguments) {
        return replaced(arguments, count -> "1.." + count);
    }

    private static ImmutableList<String> replaced(List<String> arguments, UnaryOperator<String> range) {
        ImmutableList.Builder<String> words = ImmutableList.builder();
        String previous = "";
        for (String word : arguments) {
            String prefix = word.startsWith(OPTION + "=") ? OPTION + "=" : "";
            String value = word.substring(prefix.length());
            boolean isSeeds = previous.equals(OPTION) || !prefix.isEmpty();
            words.add(isSeeds && mayBeCount(value) ? prefix + range.apply(value) : word);
            previous = word;
        }
        return words.build();
    }

    private static boolean mayBeCount(String value) {
        return value.matches("[1-9][0-9]{0,6}") && !value.equals("1");
    }
}
