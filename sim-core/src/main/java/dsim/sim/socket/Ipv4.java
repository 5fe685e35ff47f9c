package dsim.sim.socket;

import java.util.regex.Pattern;

/// IPv4 addresses as texts.
public final class Ipv4 {

    public static final String LOOPBACK = "127.0.0.1";
    static final String ANY = "0.0.0.0";

    private static final String BYTE = "(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern ADDRESS = Pattern.compile(BYTE + "(?:\\." + BYTE + "){3}");
    private static final Pattern GROUP = Pattern.compile("(?:22[4-9]|23[0-9])\\..*|.*\\.255");

    private Ipv4() {}

    public static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    static boolean isLoopback(String ip) {
        return ip.startsWith("127.");
    }

    /// Whether it is a multicast or broadcast address.
    static boolean isGroup(String ip) {
        return GROUP.matcher(ip).matches();
    }

    /// An address in 10.0.0.0/8 for a hash.
    static String of(long hash) {
        return "10." + (hash >>> 56) + "." + (hash >>> 48 & 0xff) + "." + (1 + Math.floorMod(hash, 254));
    }
}
