package dsim.scenarios.show.playground;

/// Writes four bytes as five characters, which takes 6 % less space than Base64. A tilde replaces the character `<`, so
/// that the text cannot end its script element. The script `live.js` decodes it.
final class Ascii85 {

    private static final int BASE = 85;

    private Ascii85() {}

    static String encode(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        char[] digits = new char[5];
        for (int start = 0; start < bytes.length; start += 4) {
            int count = Math.min(4, bytes.length - start);
            long value = 0;
            for (int i = 0; i < 4; i++) {
                value = (value << 8) | (i < count ? bytes[start + i] & 0xff : 0);
            }
            for (int i = 4; i >= 0; i--) {
                digits[i] = (char) ('!' + value % BASE);
                value /= BASE;
            }
            text.append(digits, 0, count + 1);
        }
        return text.toString().replace('<', '~');
    }
}
