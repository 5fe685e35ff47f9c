package dsim.scenarios.program;

import com.google.common.base.Strings;
import com.google.common.base.Suppliers;
import dsim.document.Numbers;
import dsim.sim.socket.ProgramException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A regular expression whose search ends soon. Java's matcher defines the syntax and is tried first, with a budget.
/// Where it runs out of steps or stack, RE2/J takes over, which needs linear time but lacks back references and
/// lookaround.
final class Expression {

    /// How often Java's matcher may read each character of a text, on average, if RE2/J can take over.
    private static final int READS_PER_CHARACTER = 50;

    /// How many characters it may read if RE2/J cannot. That suffices for quadratic time on the longest line.
    private static final int READS_MAX = 20_000_000;

    private final Pattern pattern;

    /// How many characters Java's matcher may still read in all the searches that RE2/J cannot take over.
    private final AtomicLong reserve;

    private final Supplier<Optional<com.google.re2j.Pattern>> linear = Suppliers.memoize(this::compileLinear);

    private final Supplier<Expression> ignoringCase = Suppliers.memoize(this::compileIgnoringCase);

    Expression(Pattern pattern, long reserve) {
        this.pattern = pattern;
        this.reserve = new AtomicLong(reserve);
    }

    Expression ignoringCase() {
        return ignoringCase.get();
    }

    private Expression compileIgnoringCase() {
        return new Expression(Pattern.compile("(?i)" + pattern.pattern()), reserve.get());
    }

    int groups() {
        return pattern.matcher("").groupCount();
    }

    /// The groups of the first match by their numbers.
    ///
    /// @param isWhole whether the whole text has to match
    /// @throws ProgramException if neither matcher can tell
    Optional<IntFunction<String>> match(String text, boolean isWhole) {
        return search(text, isWhole, 1).stream().findFirst();
    }

    /// The groups of every match in a text.
    List<IntFunction<String>> matches(String text) {
        return search(text, false, Integer.MAX_VALUE);
    }

    private List<IntFunction<String>> search(String text, boolean isWhole, int most) {
        try {
            return backtrack(new Metered(text, READS_PER_CHARACTER * (text.length() + 1)), isWhole, most);
        } catch (OutOfBudget | StackOverflowError _) {
            if (linear.get().isEmpty()) {
                return lastResort(text, isWhole, most);
            }
            com.google.re2j.Matcher found = linear.get().get().matcher(text);
            return collect(isWhole ? found::matches : found::find, found::group, found.groupCount(), most);
        }
    }

    private List<IntFunction<String>> lastResort(String text, boolean isWhole, int most) {
        int budget = (int) Math.min(READS_MAX, reserve.get());
        Metered metered = new Metered(text, budget);
        try {
            List<IntFunction<String>> matches = backtrack(metered, isWhole, most);
            reserve.addAndGet(metered.budget - budget);
            return matches;
        } catch (OutOfBudget | StackOverflowError e) {
            throw new ProgramException(
                    "the pattern '" + pattern + "' needs too many steps for a text of "
                            + Numbers.counted(text.length(), "character")
                            + ": write it without back references, lookaround and possessive quantifiers",
                    e);
        }
    }

    private List<IntFunction<String>> backtrack(Metered text, boolean isWhole, int most) {
        Matcher found = pattern.matcher(text);
        return collect(isWhole ? found::matches : found::find, found::group, found.groupCount(), most);
    }

    /// Copies the groups of each match, since a matcher forgets them when it goes on.
    private static List<IntFunction<String>> collect(
            BooleanSupplier next, IntFunction<String> group, int groups, int most) {
        List<IntFunction<String>> matches = new ArrayList<>();
        while (matches.size() < most && next.getAsBoolean()) {
            String[] texts = new String[groups + 1];
            Arrays.setAll(texts, number -> Strings.nullToEmpty(group.apply(number)));
            matches.add(number -> texts[number]);
        }
        return matches;
    }

    /// Compiles the expression with RE2/J. The result is also empty for syntax that RE2/J reads differently: nested
    /// classes, their intersection, and `\v`.
    private Optional<com.google.re2j.Pattern> compileLinear() {
        if (Pattern.compile("&&|\\\\v|(?<!\\\\)\\[(?:\\\\.|[^\\\\\\]])*?\\[")
                .matcher(pattern.pattern())
                .find()) {
            return Optional.empty();
        }
        try {
            return Optional.of(com.google.re2j.Pattern.compile(pattern.pattern()));
        } catch (com.google.re2j.PatternSyntaxException _) {
            return Optional.empty();
        }
    }

    private static final class OutOfBudget extends RuntimeException {

        private static final long serialVersionUID = 1;

        OutOfBudget() {
            super(null, null, false, false);
        }
    }

    /// A text that can be read only so often.
    private static final class Metered implements CharSequence {

        private final String text;
        private int budget;

        Metered(String text, int budget) {
            this.text = text;
            this.budget = budget;
        }

        @Override
        public char charAt(int index) {
            if (--budget < 0) {
                throw new OutOfBudget();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
