package dsim.scenarios.browser.jdk.methods;

import com.google.common.primitives.UnsignedLongs;

/// Replaces methods of [Long].
public final class LongMethods {

    private LongMethods() {}

    public static long parseUnsignedLong(String digits) {
        return parseUnsignedLong(digits, 10);
    }

    public static long parseUnsignedLong(String digits, int radix) {
        return UnsignedLongs.parseUnsignedLong(digits, radix);
    }
}
