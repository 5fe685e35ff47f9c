package dsim.reports.table;

import java.util.List;
import java.util.Optional;

/// A header in the last comment above the data, as NumPy writes it: `# peer,degree`.
final class CommentedHeader {

    private CommentedHeader() {}

    /// The text without the mark of that comment, if it names the columns.
    static String uncovered(String text, TableKind kind, TableOptions options) {
        String beginning = TableRows.beginning(text);
        List<String> lines = beginning.lines().toList();
        int line = (int)
                Comments.removed(beginning).lines().takeWhile(String::isBlank).count();
        if (line == 0 || line >= lines.size() || !lines.get(line - 1).matches("[#%].*")) {
            return text;
        }
        int mark = text.indexOf(lines.get(line - 1));
        try {
            Layout layout = Layouts.best(Comments.removed(blanked(beginning, mark)), kind, options);
            Optional<TableRow> names = layout.header().filter(row -> row.line() == line);
            return names.isPresent() && fits(names.get(), layout, kind) ? blanked(text, mark) : text;
        } catch (TableException _) {
            return text; // the comment does not decide between two readings
        }
    }

    private static String blanked(String text, int at) {
        return text.substring(0, at) + " " + text.substring(at + 1);
    }

    /// Any sentence has blanks between its words, so with them all names must be known.
    private static boolean fits(TableRow names, Layout layout, TableKind kind) {
        return names.width() == layout.size()
                && kind.namesIn(names) >= (layout.separator() == Separator.BLANKS ? names.filled() : 1)
                && kind.isData().test(layout.body().getFirst())
                && (layout.size() > 1
                        || layout.body().stream().noneMatch(row -> row.cell(0).contains(",")));
    }
}
