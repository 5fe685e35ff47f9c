package dsim.reports.print;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Table;
import dsim.document.Value;

/// Prints the tables of a document as GitHub Flavored Markdown.
public final class MarkdownPrinter {

    private MarkdownPrinter() {}

    /// The tables, each below its title.
    public static String print(Document document) {
        StringBuilder text = new StringBuilder();
        for (Table table : Iterables.filter(document.sections(), Table.class)) {
            if (!table.title().isEmpty() && !table.rows().isEmpty()) {
                text.append(text.length() == 0 ? "" : "\n");
                text.append(escaped(table.title())).append(":\n\n");
                print(TextTablePrinter.shown(table), text);
            }
        }
        return text.toString();
    }

    private static void print(Table table, StringBuilder text) {
        for (Column column : table.columns()) {
            text.append("| ").append(escaped(column.heading())).append(' ');
        }
        text.append("|\n");
        for (Column column : table.columns()) {
            text.append(column.layout() == Column.Layout.RIGHT ? "| ---: " : "| --- ");
        }
        text.append("|\n");
        for (ImmutableList<Value> row : table.rows()) {
            row.forEach(value ->
                    text.append("| ").append(escaped(ValueText.shown(value))).append(' '));
            text.append("|\n");
        }
    }

    private static String escaped(String words) {
        return PlainText.escaped(words).replaceAll("[\\\\`*_\\[\\]<>|#&~$]", "\\\\$0");
    }
}
