package dsim.scenarios.browser.jdk;

/** Replaces {@link java.net.SocketAddress}, of which a page has none. */
public abstract class SocketAddress {

    private SocketAddress() {}
}
