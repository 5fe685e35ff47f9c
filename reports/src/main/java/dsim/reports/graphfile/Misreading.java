package dsim.reports.graphfile;

import dsim.reports.table.TableException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A sign that other text has become a node, or that one node has several names. Such a file is refused.
///
/// @param name the name of a node that shows the problem
/// @param reason what is wrong, and what the user can do
record Misreading(String name, String reason) {

    private static final Pattern WORD = Pattern.compile("[\\w.]+");

    /// The error for a file, with the first line that contains the name. A name that dsim has put together from several
    /// words, as it does for a tuple, is in no line, so its first word takes its place.
    TableException in(String text) {
        Matcher place =
                Pattern.compile("(?<!\\w)" + Pattern.quote(name) + "(?!\\w)").matcher(text);
        Matcher word = WORD.matcher(name);
        int start = place.find() ? place.start() : text.indexOf(word.find() ? word.group() : name);
        return new TableException(Lines.numberAt(text, Math.max(0, start)), reason);
    }
}
