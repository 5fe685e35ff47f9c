package dsim.scenarios.program;

/**
 * A message between two nodes, as rules and checkers see it.
 *
 * @param content the text of a program's message; for that of an actor, the actor's description of it
 */
public record Message(String sender, String receiver, String type, String content) {

    @Override
    public String toString() {
        return sender + "->" + receiver + " " + type;
    }
}
