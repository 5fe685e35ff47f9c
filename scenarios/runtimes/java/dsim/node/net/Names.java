package dsim.node.net;

import static dsim.node.Hook.Place.BODY;

import dsim.node.Channel;
import dsim.node.Clock;
import dsim.node.Hook;
import dsim.node.Reports;
import dsim.node.Scheduler;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;

/** Host names and addresses. dsim is the name service. */
public final class Names {

    static final int LOOPBACK = 0x7f000001;

    private static String host = "";
    private static String ip = "";

    private Names() {}

    public static void start(String hostName, String hostIp) {
        host = hostName;
        ip = hostIp;
    }

    static InetAddress own() {
        return parse(ip);
    }

    static InetAddress parse(String dotted) {
        int bits = 0;
        for (String part : dotted.split("\\.", -1)) {
            bits = bits << 8 | Integer.parseInt(part);
        }
        return address(bits);
    }

    static InetAddress address(int bits) {
        try {
            return InetAddress.getByAddress(
                    ByteBuffer.allocate(Integer.BYTES).putInt(bits).array());
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    static void warnUnknown(String name) {
        Reports.warn("no node is '" + name + "': add 'host: " + name + "' to the group that is meant");
    }

    @Hook(at = BODY, of = "java/net/Inet4AddressImpl.getLocalHostName")
    public static String localHostName() {
        return host;
    }

    @Hook(at = BODY, of = "java/net/Inet4AddressImpl.lookupAllHostAddr(Ljava/lang/String;)")
    public static InetAddress[] lookUp(String name) throws UnknownHostException {
        String found = name.equals(host) ? ip : Channel.ask("resolve", Channel.encode(name));
        if (found.isEmpty()) {
            warnUnknown(name);
            throw new UnknownHostException(name + ": Name or service not known");
        }
        return new InetAddress[] {InetAddress.getByAddress(name, parse(found).getAddress())};
    }

    @Hook(at = BODY, of = "java/net/Inet4AddressImpl.getHostByAddr")
    public static String nameOf(byte[] address) throws UnknownHostException {
        String name = ask(address);
        if (name.isEmpty()) {
            throw new UnknownHostException();
        }
        return name;
    }

    /** Every node answers, whatever the faults. */
    @Hook(at = BODY, of = "java/net/Inet4AddressImpl.isReachable0")
    public static boolean isReachable(byte[] address, int timeoutMillis) throws UnknownHostException {
        boolean isNode = !ask(address).isEmpty();
        Scheduler.await(() -> false, Clock.afterMillis(isNode ? 1 : timeoutMillis));
        return isNode;
    }

    private static String ask(byte[] address) throws UnknownHostException {
        return address.length == Integer.BYTES
                ? Channel.ask("name", InetAddress.getByAddress(address).getHostAddress())
                : "";
    }

    /** All nodes share {@code localhost}, so all may bind names in a registry of RMI. */
    @Hook(at = BODY, of = "sun/rmi/registry/RegistryImpl.checkAccess")
    public static void allowRegistryAccess() {}
}
