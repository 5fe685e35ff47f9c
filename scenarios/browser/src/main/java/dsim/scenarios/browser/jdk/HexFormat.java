package dsim.scenarios.browser.jdk;

/// Replaces [java.util.HexFormat]: lower case digits without delimiters.
public final class HexFormat {

    private static final HexFormat PLAIN = new HexFormat();

    private HexFormat() {}

    public static HexFormat of() {
        return PLAIN;
    }

    public String formatHex(byte[] bytes) {
        return formatHex(bytes, 0, bytes.length);
    }

    public String formatHex(byte[] bytes, int from, int to) {
        StringBuilder digits = new StringBuilder(2 * (to - from));
        for (int i = from; i < to; i++) {
            append(digits, bytes[i], Byte.SIZE);
        }
        return digits.toString();
    }

    public String toHexDigits(byte value) {
        return digits(value, Byte.SIZE);
    }

    public String toHexDigits(char value) {
        return digits(value, Character.SIZE);
    }

    public String toHexDigits(short value) {
        return digits(value, Short.SIZE);
    }

    public String toHexDigits(int value) {
        return digits(value, Integer.SIZE);
    }

    public String toHexDigits(long value) {
        return digits(value, Long.SIZE);
    }

    private static String digits(long value, int bits) {
        StringBuilder digits = new StringBuilder();
        append(digits, value, bits);
        return digits.toString();
    }

    private static void append(StringBuilder digits, long value, int bits) {
        for (int shift = bits - 4; shift >= 0; shift -= 4) {
            digits.append(Character.forDigit((int) (value >>> shift) & 15, 16));
        }
    }

    public byte[] parseHex(CharSequence digits) {
        if (digits.length() % 2 != 0) {
            throw new IllegalArgumentException("string is incorrect length: " + digits.length());
        }
        byte[] bytes = new byte[digits.length() / 2];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) fromHexDigitsToLong(digits, 2 * i, 2 * i + 2);
        }
        return bytes;
    }

    public static int fromHexDigits(CharSequence digits) {
        return (int) fromHexDigitsToLong(digits, 0, digits.length());
    }

    public static long fromHexDigitsToLong(CharSequence digits, int from, int to) {
        long value = 0;
        for (int i = from; i < to; i++) {
            int digit = Character.digit(digits.charAt(i), 16);
            if (digit < 0 || digits.charAt(i) > 'f') {
                throw new NumberFormatException("not a hexadecimal digit: \"" + digits.charAt(i) + "\"");
            }
            value = value << 4 | digit;
        }
        return value;
    }
}
