package dsim.scenarios.browser.jdk.methods;

import java.io.ByteArrayOutputStream;

/// Replaces methods of [ByteArrayOutputStream].
public final class ByteArrayOutputStreamMethods {

    private ByteArrayOutputStreamMethods() {}

    public static void writeBytes(ByteArrayOutputStream target, byte[] bytes) {
        target.write(bytes, 0, bytes.length);
    }
}
