package dsim.scenarios.show.playground;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.math.BigInteger;
import java.util.Random;
import org.junit.jupiter.api.Test;

class Base96Test {

    @Test
    void writesTheBitsOfAnyLengthAsDigitsWithoutABracket() {
        Random random = new Random(1);
        for (int length = 0; length < 100; length++) {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);

            String text = Base96.encode(bytes);

            assertFalse(text.contains("<"), text);
            BigInteger all = BigInteger.ZERO;
            for (int start = 0; start < text.length() - 1; start += 7) {
                long group = text.substring(start, start + 7)
                        .replace('\t', '<')
                        .chars()
                        .asLongStream()
                        .reduce(0, (value, digit) -> value * 96 + digit - 32);
                all = all.shiftLeft(46).add(BigInteger.valueOf(group));
            }
            int bits = text.length() / 7 * 46;
            assertEquals(length, bits / 8 - (text.charAt(text.length() - 1) - '0'));
            assertEquals(new BigInteger(1, bytes).shiftLeft(bits - 8 * length), all);
        }
    }
}
