package dsim.scenarios.program;

import com.google.common.collect.ImmutableSet;
import dsim.actor.ByteString;

/// A message between two nodes, as rules and checkers see it.
///
/// @param content the text of a program's message; for an actor's message, the actor's description of it
/// @param data its bytes; of an actor's message, only checkers get them
/// @param isCut whether the end of the content is missing
/// @param placeholders the parts of the content that stand for objects whose values are not shown
public record Message(
        String sender,
        String receiver,
        String type,
        String content,
        ByteString data,
        boolean isCut,
        ImmutableSet<String> placeholders) {

    @Override
    public String toString() {
        return sender + "->" + receiver + " " + type;
    }
}
