package dsim.reports.print;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import de.siegmar.fastcsv.writer.CsvWriter;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Table;
import dsim.document.Value;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Prints the data of a document as CSV (RFC 4180): a header line, numbers with full precision, lines terminated by CR
 * LF. Each part of a total has its own column. For a document without data, all tables are printed, separated by empty
 * lines.
 */
public final class CsvPrinter {

    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?");
    private static final Pattern FORMULA = Pattern.compile("(^|;)(?=[ \"]*+[-+=@])");

    private CsvPrinter() {}

    /** The content of the CSV file. */
    public static String print(Document document) {
        return document.data()
                .map(CsvPrinter::print)
                .orElseGet(() -> document.sections().stream()
                        .filter(Table.class::isInstance)
                        .map(section -> print((Table) section))
                        .collect(Collectors.joining("\r\n")));
    }

    private static String print(Table table) {
        List<String> headings = new ArrayList<>();
        List<Function<ImmutableList<Value>, Value>> cells = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            int index = i;
            Column column = table.columns().get(i);
            Map<String, String> parts = parts(table, i);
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
            csv.writeRecord(Lists.transform(cells, cell -> withoutFormula(ValueText.exact(cell.apply(row)))));
        }
        return text.toString();
    }

    /** The names and units of the parts of the totals in a column. */
    private static Map<String, String> parts(Table table, int column) {
        Map<String, String> parts = new TreeMap<>();
        for (ImmutableList<Value> row : table.rows()) {
            if (row.get(column) instanceof Value.Total total) {
                total.parts().forEach((part, number) -> parts.put(part, number.unit()));
            }
        }
        return parts;
    }

    /** Spreadsheets take a cell after an apostrophe as text. Some of them split lines at semicolons. */
    private static String withoutFormula(String text) {
        return NUMBER.matcher(text).matches() ? text : FORMULA.matcher(text).replaceAll("$1'");
    }
}
