package dsim.reports.print;

/// The settings for printing a document as text.
///
/// @param width the greatest number of characters in a line, except in commands
/// @param isBrief whether only the short form is printed; see [dsim.document.Answer]
/// @param hasColour whether verdicts are coloured by ANSI escape sequences
public record TextStyle(int width, boolean isBrief, boolean hasColour) {}
