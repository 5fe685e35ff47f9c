package dsim.algorithms.pricefeed.market;

import com.google.common.base.Ascii;
import dsim.codec.Unhashed;

/// A currency, known by its code.
///
/// @param number stands for the code in digests. Codes of three capital letters are numbered from 0 in alphabetical
///     order, and all other codes have a negative hash.
public record Currency(int number, Code code) implements Comparable<Currency> {

    public static final int LETTERS = 3;

    private static final int LENGTH_MAX = 40;

    /// A code such as `USD` or `1INCH`.
    public record Code(String text) implements Unhashed {}

    public Currency {
        if (!isCode(code.text()) || number != numberOf(code.text())) {
            throw new IllegalArgumentException("expected a currency such as USD or 1INCH, found '" + code.text() + "'");
        }
    }

    /// The currency of three capital letters that has this number.
    public Currency(int number) {
        this(
                number,
                new Code("" + (char) ('A' + number / (26 * 26)) + (char) ('A' + number / 26 % 26)
                        + (char) ('A' + number % 26)));
    }

    /// The currency of a code.
    ///
    /// @throws IllegalArgumentException if the string is not a [code][#isCode]
    public static Currency of(String code) {
        return new Currency(numberOf(code), new Code(code));
    }

    /// The currency of three capital letters.
    public static Currency of(int first, int second, int third) {
        return of("" + (char) first + (char) second + (char) third);
    }

    /// Reads a code that a user has typed, perhaps all in lower case.
    public static Currency parse(String typed) {
        return of(typed.equals(Ascii.toLowerCase(typed)) ? Ascii.toUpperCase(typed) : typed);
    }

    /// Whether a string consists of letters and digits of any script. After the first character, it may also contain
    /// `._-`.
    public static boolean isCode(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!Character.isLetterOrDigit(text.charAt(i)) && (i == 0 || "._-".indexOf(text.charAt(i)) < 0)) {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= LENGTH_MAX;
    }

    private static int numberOf(String code) {
        return code.length() == LETTERS
                        && isLetter(code.charAt(0))
                        && isLetter(code.charAt(1))
                        && isLetter(code.charAt(2))
                ? ((code.charAt(0) - 'A') * 26 + code.charAt(1) - 'A') * 26 + code.charAt(2) - 'A'
                : code.hashCode() | Integer.MIN_VALUE;
    }

    public static boolean isLetter(int character) {
        return character >= 'A' && character <= 'Z';
    }

    /// Whether the code consists of three capital letters, as the datagrams of a price feed require.
    public boolean fitsDatagram() {
        return number >= 0;
    }

    public char letter(int index) {
        return code.text().charAt(index);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Currency that && number == that.number && (fitsDatagram() || code.equals(that.code));
    }

    @Override
    public int hashCode() {
        return number;
    }

    @Override
    public int compareTo(Currency other) {
        return fitsDatagram() && other.fitsDatagram()
                ? Integer.compare(number, other.number)
                : code.text().compareTo(other.code.text());
    }

    @Override
    public String toString() {
        return code.text();
    }
}
