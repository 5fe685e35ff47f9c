package dsim.scenarios.browser.jdk;

/// Replaces [java.net.SocketAddress], of which a page has none.
public abstract class SocketAddress {

    private SocketAddress() {}
}
