package dsim.scenarios.program;

import static com.google.common.base.Preconditions.checkArgument;

/// Evaluates whole numbers, `n` and `nn` with `+ - * / %` and parentheses. Division rounds down.
final class Arithmetic {

    private static final int LENGTH_MAX = 100;

    private final String text;
    private final long n;
    private final long groupSize;
    private int at;

    private Arithmetic(String text, long n, long groupSize) {
        this.text = text;
        this.n = n;
        this.groupSize = groupSize;
    }

    /// The value of an expression.
    ///
    /// @throws IllegalArgumentException if it has none
    static long value(String expression, long n, long groupSize) {
        String problem = "cannot compute {" + expression + "} for n = " + n + ": write arithmetic such as {6000+n}";
        checkArgument(expression.length() <= LENGTH_MAX, problem);
        try {
            Arithmetic parser = new Arithmetic(expression.replace(" ", ""), n, groupSize);
            long value = parser.sum();
            checkArgument(parser.at == parser.text.length());
            return value;
        } catch (ArithmeticException | IllegalArgumentException e) {
            throw new IllegalArgumentException(problem, e);
        }
    }

    private long sum() {
        long value = product();
        while (isNext("+-")) {
            value = text.charAt(at++) == '+' ? Math.addExact(value, product()) : Math.subtractExact(value, product());
        }
        return value;
    }

    private long product() {
        long value = factor();
        while (isNext("*/%")) {
            value = switch (text.charAt(at++)) {
                case '*' -> Math.multiplyExact(value, factor());
                case '/' -> Math.floorDiv(value, factor());
                default -> Math.floorMod(value, factor());
            };
        }
        return value;
    }

    private long factor() {
        if (text.startsWith("nn", at)) {
            at += 2;
            return groupSize;
        } else if (skip("n")) {
            return n;
        } else if (skip("-")) {
            return -factor();
        } else if (skip("(")) {
            long value = sum();
            checkArgument(skip(")"));
            return value;
        }
        int start = at;
        while (isNext("0123456789")) {
            at++;
        }
        return Long.parseLong(text.substring(start, at));
    }

    private boolean isNext(String characters) {
        return at < text.length() && characters.indexOf(text.charAt(at)) >= 0;
    }

    private boolean skip(String character) {
        boolean isThere = isNext(character);
        at += isThere ? 1 : 0;
        return isThere;
    }
}
