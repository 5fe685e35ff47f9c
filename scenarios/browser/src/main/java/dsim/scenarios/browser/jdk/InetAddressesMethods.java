package dsim.scenarios.browser.jdk;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import java.util.regex.Pattern;

/// Replaces methods of [com.google.common.net.InetAddresses], for version 4 only.
public final class InetAddressesMethods {

    private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";

    private static final class Lazy {
        private static final Pattern ADDRESS = Pattern.compile(BYTE + "\\." + BYTE + "\\." + BYTE + "\\." + BYTE);
    }

    private InetAddressesMethods() {}

    public static boolean isInetAddress(String text) {
        return Lazy.ADDRESS.matcher(text).matches();
    }

    public static InetAddress forString(String text) {
        if (!isInetAddress(text)) {
            throw new IllegalArgumentException("'" + text + "' is not an IP string literal.");
        }
        byte[] bytes = new byte[4];
        int i = 0;
        for (String part : Splitter.on('.').split(text)) {
            bytes[i++] = (byte) Integer.parseInt(part);
        }
        return new Inet4Address(bytes);
    }

    public static Inet4Address fromInteger(int address) {
        return new Inet4Address(Ints.toByteArray(address));
    }
}
