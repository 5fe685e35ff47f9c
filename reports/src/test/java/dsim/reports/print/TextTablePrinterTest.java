package dsim.reports.print;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.document.Column;
import dsim.document.Table;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextTablePrinterTest {

    @ParameterizedTest
    @CsvSource({"10, seed  reason  command", "72, seed  reason", "73, seed"})
    void printsNoHeadingAboveAnEmptyColumn(int length, String headings) {
        Table table = Table.titled(
                        "", "Runs", Column.words("", "seed"), Column.below("", "reason"), Column.below("", "command"))
                .row("1", "x".repeat(length), "dsim run")
                .build();
        PlainText text = new PlainText(80);

        TextTablePrinter.print(table, text, 10);

        assertEquals(headings, text.toString().lines().findFirst().orElseThrow().strip());
    }
}
