package dsim.reports.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A table of many blocks has the rows that were written, wherever its blocks end.
class LongTableTest {

    private static final int ROWS = 4000;
    private static final TableKind KIND = new TableKind(row -> row.has(Cells::isNumber), "id");

    private static DelimitedTable read(CharSequence text) {
        return DelimitedTable.read(text.toString(), KIND, new TableOptions(true, Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {",", "\t", "   "})
    void keepsQuotedCellsThatSpanLines(String separator) {
        String note = "a\n# b  c\nd  e\nf";
        StringBuilder text = new StringBuilder("id" + separator + "note\n");
        List<TableRow> written = new ArrayList<>();
        for (int i = 0; i < ROWS; i++) {
            text.append(i).append(separator).append('"').append(note).append("\"\r\n# a comment\n");
            written.add(new TableRow(2 + 5 * i, ImmutableList.of(Integer.toString(i), note)));
        }

        DelimitedTable table = read(text);

        String summaryBeforeReading = table.summary(List.of(), ROWS);
        assertEquals(written, ImmutableList.copyOf(table.rows()));
        assertEquals(summaryBeforeReading, table.summary(List.of(), ROWS));
        assertTrue(summaryBeforeReading.contains("4,000 lines"), summaryBeforeReading);
    }

    @Test
    void findsTheHeaderBelowManyComments() {
        DelimitedTable table = read("# a comment\n".repeat(40_000) + "id,note\n1,a\n2,b");

        assertEquals("note", table.name(1));
        assertEquals(2, ImmutableList.copyOf(table.rows()).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,\"a", "\"", "1,\"a\"b"})
    void namesTheLineOfALateMistake(String mistake) {
        DelimitedTable table = read("id,note\n" + "1,a\n".repeat(20_000) + "\n" + mistake + "\n");

        TableException error = assertThrows(TableException.class, () -> ImmutableList.copyOf(table.rows()));

        assertTrue(error.brief().startsWith("20003:"), error.brief());
    }
}
