package dsim.scenarios.yaml;

/// An error or a warning about a scenario.
///
/// @param place the part of the text that it concerns
/// @param sentence what is wrong, and a suggestion if there is one
/// @param isConflict whether several values are wrong only together, so that the place is the mapping that contains
///     them
public record Diagnostic(SourceRange place, String sentence, boolean isConflict) {

    public Diagnostic(SourceRange place, String sentence) {
        this(place, sentence, false);
    }
}
