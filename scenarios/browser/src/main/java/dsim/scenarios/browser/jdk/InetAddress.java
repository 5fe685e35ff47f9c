package dsim.scenarios.browser.jdk;

import com.google.common.base.Joiner;
import com.google.common.primitives.Bytes;

/// Replaces [java.net.InetAddress]: no address is looked up.
public abstract class InetAddress {

    private final byte[] bytes;

    InetAddress(byte... bytes) {
        this.bytes = bytes;
    }

    public byte[] getAddress() {
        return bytes.clone();
    }

    public boolean isLoopbackAddress() {
        return bytes[0] == 127;
    }

    public String getHostAddress() {
        return Joiner.on('.')
                .join(Bytes.asList(bytes).stream().map(Byte::toUnsignedInt).iterator());
    }
}
