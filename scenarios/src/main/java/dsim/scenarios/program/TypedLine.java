package dsim.scenarios.program;

import dsim.actor.ByteString;
import dsim.trace.Payload;
import java.nio.charset.StandardCharsets;

/// The line that an action of the workload types into a program.
///
/// Reports show the text of the action's message. A private line travels in its bytes instead.
public final class TypedLine {

    private TypedLine() {}

    /// The line that an action types.
    public static String of(Payload action) {
        return action.bytes().size() == 0
                ? action.text()
                : new String(action.bytes().toByteArray(), StandardCharsets.UTF_8);
    }

    /// An action that types the same line, but does not show it.
    public static Payload hidden(Payload action) {
        return new Payload(
                action.type(), "a private line", ByteString.of(of(action).getBytes(StandardCharsets.UTF_8)), false);
    }
}
