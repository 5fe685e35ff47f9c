package dsim.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** The connection to dsim: lines of words, with texts and bytes in hexadecimal. {@code channel.py} describes the protocol. */
public final class Channel {

    private static final int UNSENT_MAX = 1 << 16;

    /** The standard streams stay free, so that nothing that the JVM prints can disturb the protocol. */
    private static final BufferedReader IN =
            new BufferedReader(new InputStreamReader(new FileInputStream(descriptor(3)), ISO_8859_1));

    private static final FileOutputStream OUT = new FileOutputStream(descriptor(4));
    private static final StringBuilder UNSENT = new StringBuilder();

    private static @Nullable Runnable deferred;
    private static volatile boolean isBroken;

    private Channel() {}

    private static FileDescriptor descriptor(int number) {
        FileDescriptor descriptor = new FileDescriptor();
        PrivateField.DESCRIPTOR_NUMBER.setInt(descriptor, number);
        return descriptor;
    }

    public static String encode(String text) {
        return encode(text.getBytes(UTF_8));
    }

    public static String encode(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    public static byte[] decode(String word) {
        return HexFormat.of().parseHex(word);
    }

    /** Queues a command until the next {@link #receive}. */
    public static void send(String command, Object... words) {
        sendDeferred();
        append(command, words);
    }

    /** Sends a command as {@link #send} does, but ahead of the deferred commands. */
    public static void sendAhead(String command, Object... words) {
        append(command, words);
    }

    /** Defers an action, so that it sends its commands just before the next command. */
    public static void defer(Runnable sender) {
        sendDeferred();
        deferred = sender;
    }

    public static void sendDeferred() {
        Runnable sender = deferred;
        deferred = null;
        if (sender != null) {
            sender.run();
        }
    }

    /** Sends a command, and returns the word that answers it. */
    public static String ask(String command, Object... words) {
        sendDeferred();
        return askAhead(command, words);
    }

    /** Asks as {@link #ask} does, but ahead of the deferred commands. */
    public static String askAhead(String command, Object... words) {
        append(command, words);
        return receive()[0];
    }

    /** Sends a command after which dsim ends the process. The result is for a {@code throw} that is never reached. */
    public static Error sendLast(String command, Object... words) {
        return new AssertionError("dsim has answered " + ask(command, words));
    }

    private static void append(String command, Object[] words) {
        UNSENT.append(command);
        for (Object word : words) {
            UNSENT.append(' ').append(word);
        }
        if (UNSENT.append('\n').length() > UNSENT_MAX) {
            flush();
        }
    }

    public static void flush() {
        byte[] bytes = UNSENT.toString().getBytes(ISO_8859_1);
        UNSENT.setLength(0);
        try {
            OUT.write(bytes);
        } catch (IOException e) {
            throw abandon();
        }
    }

    /** The words of the next line. */
    public static String[] receive() {
        flush();
        try {
            String line = IN.readLine();
            if (line == null) {
                throw abandon();
            }
            return line.split(" ", -1);
        } catch (IOException e) {
            throw abandon();
        }
    }

    public static boolean isBroken() {
        return isBroken;
    }

    /** Ends the process, since dsim is gone. */
    public static Error abandon() {
        isBroken = true;
        Runtime.getRuntime().halt(1);
        return new AssertionError("the JVM has not halted");
    }
}
