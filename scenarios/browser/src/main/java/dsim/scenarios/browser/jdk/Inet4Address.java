package dsim.scenarios.browser.jdk;

/// Replaces [java.net.Inet4Address].
public final class Inet4Address extends InetAddress {

    Inet4Address(byte... bytes) {
        super(bytes);
    }
}
