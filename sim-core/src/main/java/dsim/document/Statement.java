package dsim.document;

/// A sentence of an [Answer], with its role. [ShortForm] decides from the role where the sentence stands.
///
/// @param text plain and complete, with its full stop
/// @param isPlaced whether the evidence or the closing of the answer shows the sentence already
public record Statement(String text, Emphasis role, boolean isPlaced) {

    /// This statement with another role.
    public Statement as(Emphasis other) {
        return new Statement(text, other, isPlaced);
    }

    Statement placed() {
        return new Statement(text, role, true);
    }
}
