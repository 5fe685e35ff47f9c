package dsim.scenarios.browser.jdk.methods;

import com.google.common.primitives.UnsignedInts;

/// Replaces methods of [Integer].
public final class IntegerMethods {

    private IntegerMethods() {}

    public static int parseUnsignedInt(String digits, int radix) {
        return UnsignedInts.parseUnsignedInt(digits, radix);
    }
}
