package dsim.node.net;

import static dsim.node.Hook.Place.BODY;

import dsim.node.Hook;
import dsim.node.PrivateField;
import dsim.node.Unsafe;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The network interfaces of a node: {@code eth0} with its own address, and {@code lo}. */
public final class Interfaces {

    private static final String NATIVE = "java/net/NetworkInterface.";
    private static final String LOOPBACK = "lo";

    private Interfaces() {}

    @Hook(at = BODY, of = NATIVE + "getAll")
    public static NetworkInterface[] all() throws InstantiationException {
        return new NetworkInterface[] {
            create("eth0", 2, Names.own()), create(LOOPBACK, 1, Names.address(Names.LOOPBACK))
        };
    }

    private static NetworkInterface create(String name, int index, InetAddress address) throws InstantiationException {
        InterfaceAddress binding = (InterfaceAddress) Unsafe.getUnsafe().allocateInstance(InterfaceAddress.class);
        PrivateField.BINDING_ADDRESS.set(binding, address);
        PrivateField.BINDING_MASK.setShort(binding, (short) (address.isLoopbackAddress() ? 8 : 24));
        if (!address.isLoopbackAddress()) {
            PrivateField.BINDING_BROADCAST.set(
                    binding, Names.address(ByteBuffer.wrap(address.getAddress()).getInt() | 0xff));
        }
        NetworkInterface created = (NetworkInterface) Unsafe.getUnsafe().allocateInstance(NetworkInterface.class);
        PrivateField.INTERFACE_NAME.set(created, name);
        PrivateField.INTERFACE_DISPLAY_NAME.set(created, name);
        PrivateField.INTERFACE_INDEX.setInt(created, index);
        PrivateField.INTERFACE_ADDRESSES.set(created, new InetAddress[] {address});
        PrivateField.INTERFACE_BINDINGS.set(created, new InterfaceAddress[] {binding});
        PrivateField.INTERFACE_CHILDREN.set(created, new NetworkInterface[0]);
        return created;
    }

    private static @Nullable NetworkInterface find(Predicate<NetworkInterface> test) throws InstantiationException {
        return Stream.of(all()).filter(test).findFirst().orElse(null);
    }

    @Hook(at = BODY, of = NATIVE + "getByName0")
    public static @Nullable NetworkInterface byName(String name) throws InstantiationException {
        return find(each -> each.getName().equals(name));
    }

    @Hook(at = BODY, of = NATIVE + "getByIndex0")
    public static @Nullable NetworkInterface byIndex(int index) throws InstantiationException {
        return find(each -> each.getIndex() == index);
    }

    @Hook(at = BODY, of = NATIVE + "getByInetAddress0")
    public static @Nullable NetworkInterface byAddress(InetAddress address) throws InstantiationException {
        return find(each -> each.inetAddresses().anyMatch(address::equals));
    }

    @Hook(at = BODY, of = NATIVE + "boundInetAddress0")
    public static boolean hasAddress(InetAddress address) throws InstantiationException {
        return byAddress(address) != null;
    }

    @Hook(
            at = BODY,
            of = {NATIVE + "isUp0", NATIVE + "supportsMulticast0"})
    public static boolean isUp() {
        return true;
    }

    @Hook(at = BODY, of = NATIVE + "isP2P0")
    public static boolean isPointToPoint() {
        return false;
    }

    @Hook(at = BODY, of = NATIVE + "isLoopback0")
    public static boolean isLoopback(String name) {
        return name.equals(LOOPBACK);
    }

    @Hook(at = BODY, of = NATIVE + "getMTU0")
    public static int mtu(String name) {
        return isLoopback(name) ? 65536 : 1500;
    }

    /** A locally administered address that ends with the IP address. */
    @Hook(at = BODY, of = NATIVE + "getMacAddr0")
    public static byte @Nullable [] hardwareAddress(byte[] address, String name) {
        return isLoopback(name)
                ? null
                : ByteBuffer.allocate(6)
                        .putShort((short) 0x0242)
                        .put(Names.own().getAddress())
                        .array();
    }
}
