package dsim.scenarios.live.plan;

import com.google.common.base.Ascii;
import com.google.common.net.InetAddresses;
import dsim.actor.Address;

/// Recognizes the addresses that only programs on this machine can reach.
public final class ThisMachine {

    private ThisMachine() {}

    /// Whether an address is `localhost` or a loopback address.
    public static boolean has(Address address) {
        return InetAddresses.isInetAddress(address.host())
                ? InetAddresses.forString(address.host()).isLoopbackAddress()
                : Ascii.equalsIgnoreCase(address.host(), "localhost");
    }
}
