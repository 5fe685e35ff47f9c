package dsim.reports.print;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import de.siegmar.fastcsv.writer.CsvWriter;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Prints the data of a document as CSV (RFC 4180): a header line, numbers with full precision, lines terminated by CR
/// LF. Each part of a total has its own column. For a document without data, all tables are printed, separated by empty
/// lines.
public final class CsvPrinter {

    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?");
    private static final Pattern FORMULA = Pattern.compile("(^|;)(?=[ \"]*+[-+=@])");

    private CsvPrinter() {}

    /// Passes the content of the CSV file on, line by line.
    public static void print(Document document, Consumer<String> lines) {
        String separator = "";
        for (Section section : document.data().<List<Section>>map(List::of).orElse(document.sections())) {
            if (section instanceof Table table) {
                lines.accept(separator);
                print(table, lines);
                separator = "\r\n";
            }
        }
    }

    private static void print(Table table, Consumer<String> lines) {
        List<Map<String, String>> partsOfColumns = parts(table);
        List<String> headings = new ArrayList<>();
        List<Function<ImmutableList<Value>, Value>> cells = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            int index = i;
            Column column = table.columns().get(i);
            Map<String, String> parts = partsOfColumns.get(i);
            if (parts.isEmpty()) {
                headings.add(column.name().isEmpty() ? column.key() : column.heading());
                cells.add(row -> row.get(index));
            }
            parts.forEach((part, unit) -> {
                String name = column.name().isEmpty() ? part : column.name() + " " + part;
                headings.add(Column.numbers(part, name, unit).heading());
                cells.add(row -> row.get(index) instanceof Value.Total total
                        ? Objects.requireNonNullElse(total.parts().get(part), Value.NONE)
                        : Value.NONE);
            });
        }
        StringWriter text = new StringWriter();
        CsvWriter csv = CsvWriter.builder().bufferSize(0).build(text);
        csv.writeRecord(Lists.transform(headings, CsvPrinter::withoutFormula));
        for (ImmutableList<Value> row : table.rows()) {
            lines.accept(text.toString());
            text.getBuffer().setLength(0);
            csv.writeRecord(Lists.transform(cells, cell -> withoutFormula(ValueText.exact(cell.apply(row)))));
        }
        lines.accept(text.toString());
    }

    /// The names and units of the parts of the totals in each column.
    private static List<Map<String, String>> parts(Table table) {
        List<Map<String, String>> parts = new ArrayList<>();
        table.columns().forEach(_ -> parts.add(new TreeMap<>()));
        for (ImmutableList<Value> row : table.rows()) {
            for (int i = 0; i < row.size(); i++) {
                Map<String, String> ofColumn = parts.get(i);
                if (row.get(i) instanceof Value.Total total) {
                    total.parts().forEach((part, number) -> ofColumn.put(part, number.unit()));
                }
            }
        }
        return parts;
    }

    /// Spreadsheets take a cell after an apostrophe as text. Some of them split lines at semicolons.
    private static String withoutFormula(String text) {
        return NUMBER.matcher(text).matches() ? text : FORMULA.matcher(text).replaceAll("$1'");
    }
}
