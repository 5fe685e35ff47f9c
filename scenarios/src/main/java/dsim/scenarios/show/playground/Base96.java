package dsim.scenarios.show.playground;

/// Writes 46 bits as seven characters, which takes 9 % less space than Base64. The digits are the characters 32 to 127,
/// but a tab replaces `<`, so that the text cannot end its script element. The last character counts the zero bytes
/// that have filled the last group. The script `live.js` decodes the text.
final class Base96 {

    private static final int BASE = 96;
    private static final int GROUP_BITS = 46;
    private static final int GROUP_DIGITS = 7;

    private Base96() {}

    static String encode(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        long pending = 0;
        int bits = 0;
        for (byte each : bytes) {
            pending = (pending << Byte.SIZE) | Byte.toUnsignedInt(each);
            bits += Byte.SIZE;
            if (bits >= GROUP_BITS) {
                bits -= GROUP_BITS;
                appendGroup(text, pending >>> bits);
                pending &= (1L << bits) - 1;
            }
        }
        int filling = GROUP_BITS - bits;
        appendGroup(text, pending << filling);
        return text.append(filling / Byte.SIZE).toString().replace('<', '\t');
    }

    private static void appendGroup(StringBuilder text, long group) {
        char[] digits = new char[GROUP_DIGITS];
        long rest = group;
        for (int i = GROUP_DIGITS - 1; i >= 0; i--) {
            digits[i] = (char) (' ' + rest % BASE);
            rest /= BASE;
        }
        text.append(digits);
    }
}
