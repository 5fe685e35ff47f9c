package dsim.scenarios.cli.live;

import com.google.common.base.Ascii;
import dsim.actor.ByteString;
import dsim.algorithms.pickle.PythonText;
import dsim.live.control.Conversation;
import dsim.scenarios.live.judge.UnreadMessages;
import dsim.scenarios.program.process.PickledMessage;
import java.util.HexFormat;

/// Turns what another program has sent into short, printable text.
final class ForeignText {

    private static final int QUOTED_MAX = 100;
    private static final int TEXT_MAX = 200;

    private ForeignText() {}

    static UnreadMessages.Example of(Conversation conversation) {
        ByteString bytes = conversation.bytes();
        return new UnreadMessages.Example(
                conversation.peer().toString(),
                PickledMessage.textOf(bytes.toByteArray(), TEXT_MAX + 1)
                        .map(value -> "the pickle " + line(value))
                        .orElseGet(() -> quoted(bytes)),
                line(conversation.refusal().orElse("")));
    }

    private static String line(String text) {
        return PythonText.line(Ascii.truncate(text, TEXT_MAX, "..."));
    }

    /// The first bytes as a string of printable ASCII, with escapes as in Python.
    private static String quoted(ByteString bytes) {
        StringBuilder text = new StringBuilder("\"");
        int shown = 0;
        for (; shown < bytes.size() && text.length() < QUOTED_MAX; shown++) {
            byte each = bytes.at(shown);
            text.append(
                    switch (each) {
                        case '\n' -> "\\n";
                        case '\r' -> "\\r";
                        case '\\' -> "\\\\";
                        default ->
                            each >= ' ' && each <= '~'
                                    ? Character.toString(each)
                                    : "\\x" + HexFormat.of().toHexDigits(each);
                    });
        }
        return text + (shown < bytes.size() ? "\"..." : "\"");
    }
}
