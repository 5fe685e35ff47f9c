package dsim.scenarios.browser.jdk.methods;

import java.nio.ByteBuffer;

/// Replaces methods of [ByteBuffer].
public final class ByteBufferMethods {

    private ByteBufferMethods() {}

    public static ByteBuffer slice(ByteBuffer buffer, int from, int length) {
        ByteBuffer part = buffer.duplicate();
        part.limit(from + length);
        part.position(from);
        return part.slice();
    }
}
