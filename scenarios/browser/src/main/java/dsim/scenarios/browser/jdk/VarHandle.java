package dsim.scenarios.browser.jdk;

import com.google.common.primitives.Longs;

/// Replaces [java.lang.invoke.VarHandle]: reads 8 bytes of an array, the most significant one first.
public final class VarHandle {

    VarHandle() {}

    public long get(byte[] bytes, int at) {
        return Longs.fromBytes(
                bytes[at],
                bytes[at + 1],
                bytes[at + 2],
                bytes[at + 3],
                bytes[at + 4],
                bytes[at + 5],
                bytes[at + 6],
                bytes[at + 7]);
    }
}
