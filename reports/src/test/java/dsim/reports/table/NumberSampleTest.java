package dsim.reports.table;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Doubles;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NumberSampleTest {

    private static NumberSample read(String text, @Nullable String option) {
        Optional<String> given = Optional.ofNullable(option);
        return new NumberSample(
                NumberColumns.find(
                        text.replace('~', '\n'),
                        given.filter(word -> !word.matches("counts|POINT|COMMA")),
                        "counts".equals(option),
                        given.filter(word -> word.matches("POINT|COMMA")).map(DecimalMark::valueOf)),
                false);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3,2,7 | | 3 2 7",
                "120,340,560 | | 120 340 560",
                "3;2;7 | | 3 2 7",
                "3,~2,~7 | | 3 2 7",
                "3;~2;~7; | | 3 2 7",
                "3,2,7,4~5,2,2,9~8 | | 3 2 7 4 5 2 2 9 8",
                "3 2~7 4 | all | 3 2 7 4",
                "3~4 5~2~2 | | 3 4 5 2 2",
                "1.234~2.345 | | 1.234 2.345",
                "Degrees of overlay 2~~degree~3~2 | | 3 2",
                "Exported,2026~Rows,2~~peer,degree~1,3~2,7 | | 3 7",
                "sep=;~peer;degree~1;3~2;7~Total;10 | | 3 7",
                "0~3~2~7 | | 3 2 7",
                "0~2~3~7 | | 0 2 3 7",
                ",0~0,3~1,7 | | 3 7",
                "\"\",\"x\"~\"1\",3~\"2\",7 | | 3 7",
                "\"x\"~\"1\" 3~\"2\" 7 | | 3 7",
                "\"x\"~\"1\",3~\"2\",7 | 2 | 3 7",
                "name,size~peer #1,3~peer # 2,7~Ada Byron,4 | | 3 7 4",
                "name,size~Ada,~Bob,NA~Cid,4~Dan,5 | | 4 5",
                "Id,Label,indegree,Degree~1,a,2,3~2,b,2,7 | | 3 7",
                "Wert~2,5~1,5~3 | | 2.5 1.5 3",
                "\"1,5\"~\"2,5\" | | 1.5 2.5",
                "a;1.234,5~b;2 | | 1234.5 2",
                "1,5~2,7 | COMMA | 1.5 2.7",
                "1,5~2,7 | 2 | 5 7",
                "120~1,234 | POINT | 120 1234",
                "3~#N/A~7~#DIV/0! | | 3 7",
                "[3, 2, 7] | | 3 2 7",
                "degrees: 3, 2, 7, 4 | | 3 2 7 4",
                "degree~3,2,7,4 | | 3 2 7 4",
                "# peer,degree~1,3~2,7 | | 3 7",
                "# degrees of peers~3~7 | | 3 7",
                "share degree~5% 3~6% 7 | | 3 7",
                "\"peer\",\"degree\"~\"5\",1,3~\"2\",2,7 | | 3 7",
                "  peer degree~5 1 3~2 2 7 | | 3 7",
                ",Unnamed: 0,size~0,0,3~1,1,7 | | 3 7",
                "city      size~-----~New York  3~Bonn      7 | | 3 7",
                "word,count~the,9~mean,3~total,7~a,2~sum,21 | | 9 3 7 2",
                "name,size~Ada,3~Max,7 | | 3 7",
                "peer,degree~1,3~2,7~Max,7~Median,5 | | 3 7",
                "no,peer,degree~1,a,3~2,b,7~,Total,10 | | 3 7",
                "peer,degree~1,3~2,7~3,2~,12 | | 3 7 2",
                "degree~1~1~1~3 | | 1 1 1 3",
            })
    void readsOrdinaryForms(String text, @Nullable String option, String expected) {
        NumberSample sample = read(text, option);

        assertEquals("", sample.mistakes());
        assertEquals(
                Splitter.on(' ').splitToStream(expected).map(Double::valueOf).toList(),
                Doubles.asList(sample.values()),
                text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1,5~2,7~1,2 | --decimal",
                "120~1,234~150 | --decimal",
                "120~1 234~150 | --decimal",
                "size~120~1.234~150 | --decimal",
                "size~120~1,234~150 | --decimal",
                "Overlay~1,3~2,2~3,7 | --column",
                "1 3~2 2~3 7 | --column",
                "1,3~2,~3,7 | --column",
                "5,3~9,NA~3,7~4,4 | --column",
                "5,3,1~9,2,1~3,7,1 | --column",
                "1,5 2,5 3,5 | --column",
                "1: 50~2: 20~3: 7 | --counts",
                "n,degree~1,50~2,20 | --counts",
                ",degree~2,50~3,20~4,7~9,1 | --counts",
                ",count~2,20~3,50~4,7~9,1 | --counts",
                "peer,degree~1,3~2,1,234~3,4 | put quotes",
            })
    void refusesToGuess(String text, String advice) {
        String message =
                assertThrows(TableException.class, () -> read(text, null), text).getMessage();

        assertTrue(message.startsWith("line ") && message.contains(advice), message);
    }

    @Test
    void takesSortedRowsOfPandasForValues() {
        String text = ",degree\n2,50\n0,20\n3,7\n1,1\n";

        NumberColumns columns = NumberColumns.find(text, Optional.empty(), false, Optional.empty());

        assertArrayEquals(new double[] {50, 20, 7, 1}, new NumberSample(columns, true).values());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",Count,degree~0,50,1~1,20,2~2,0,3",
                ",Unnamed: 0,k,count~0,0,1,50~1,1,2,20",
                ",degree~1,50~2,20",
                "n_nodes,k~50,1~20,2",
                "# count degree~50 1~20 2",
                "# peer degrees~1 50~2 20",
                "k|count~1|50~2|20",
            })
    void findsCounts(String text) {
        assertEquals(ImmutableMap.of(1.0, 50L, 2.0, 20L), read(text, "counts").counts(), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"50 1~20 2~1 7~1 12", "index,degree~1,50~2,20", "run,k,count~7,1,50~7,2,20"})
    void asksWhichColumnIsCounted(String text) {
        String message = assertThrows(TableException.class, () -> read(text, "counts"), text)
                .getMessage();

        assertTrue(message.contains("--column"), message);
    }

    /// A header, and the rows `first,1`, `first + step,2` and so on, in descending order.
    private static String table(String header, int first, int step, int rows) {
        StringBuilder text = new StringBuilder(header);
        for (int row = rows - 1; row >= 0; row--) {
            text.append('\n').append(first + row * step).append(',').append(row + 1);
        }
        return text.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        source,count   | 1    | 1   | 400
        source,count   | 0    | 1   | 9000
        src,freq       | 101  | 1   | 20
        port,num_peers | 5001 | 1   | 4
        port,count     | 22   | 58  | 5
        listen,count   | 6000 | 100 | 8
        """)
    void refusesACountForEachNodeAndOffersBothReadings(String header, int first, int step, int rows) {
        String text = table(header, first, step, rows);

        String message =
                assertThrows(TableException.class, () -> read(text, null)).getMessage();

        assertTrue(message.contains("--column 2") && message.contains("--counts"), message);
        assertEquals(
                rows * (rows + 1) / 2.0, Arrays.stream(read(text, "2").values()).sum());
        assertEquals(rows, read(text, "counts").counts().get((double) first + (rows - 1) * step));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        degree,count          | 1    | 1 | false
        k,count               | 1    | 1 | false
        size,count            | 2000 | 1 | false
        Grad,Anzahl           | 1    | 1 | false
        connections,frequency | 1    | 1 | false
        in_degree,count       | 0    | 1 | false
        citations,count       | 1    | 3 | true
        """)
    void readsAHistogramAndWarnsOfAnUnknownName(String header, int first, int step, boolean warns) {
        NumberColumns columns =
                NumberColumns.find(table(header, first, step, 40), Optional.empty(), false, Optional.empty());

        assertEquals(40, new NumberSample(columns, true).counts().get(first + 39.0 * step));
        assertEquals(warns, columns.doubt().isPresent());
    }

    @Test
    void reportsMissingValues() {
        assertEquals(
                "column 1 'degree': 2 rows, 1 left out (missing values, totals or repetitions); 1 line skipped as"
                        + " comments",
                read("degree~3~#N/A~# Monday~7", null).summary());
    }

    @Tag("proof")
    @Test
    void readsBackATableInDrawnForms() {
        for (int seed = 0; seed < 2000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            double[] values = random.ints(random.nextInt(3, 12), 1, 1 << random.nextInt(4, 28))
                    .mapToDouble(cents -> cents / 100.0)
                    .toArray();
            values[1] = values[0]; // ascending lines such as 1,5 and 2,7 may be an index and a value
            String text = drawn(values, random);
            Charset charset = Charset.forName(pick(random, "UTF-8", "UTF-16", "x-UTF-16LE-BOM"));
            String where = "seed " + seed + ":\n" + text;

            NumberSample sample = assertDoesNotThrow(() -> read(SavedText.decode(text.getBytes(charset)), null), where);

            assertEquals(Doubles.asList(values), Doubles.asList(sample.values()), where);
        }
    }

    private static String drawn(double[] values, SplittableRandom random) {
        String separator = pick(random, ",", ", ", ";", "\t", " ", "   ");
        String lineEnd = pick(random, "\n", "\r\n", "\r");
        String rowEnd = pick(random, "", "", separator) + lineEnd;
        String format = pick(random, "%.2f", "%,.2f");
        Locale locale = random.nextBoolean() ? Locale.US : Locale.GERMANY;
        boolean quotesAll = random.nextBoolean();
        int width = random.nextInt(1, 4);
        int turn = random.nextInt(width);
        StringBuilder text =
                new StringBuilder(pick(random, "", "Overlay 2, Monday", "# it's \"measured", "Größen") + lineEnd);
        for (int i = -1; i < values.length; i++) {
            List<String> all = i < 0
                    ? List.of(pick(random, "degree", "DEGREE"), "peer", "note")
                    : List.of(
                            String.format(locale, format, values[i]),
                            "" + i,
                            pick(random, "Zoë", "a; b", "c, d", "\"e\"", "f\n# g"));
            List<String> cells = new ArrayList<>(all.subList(0, width));
            Collections.rotate(cells, turn);
            cells.replaceAll(
                    cell -> quotesAll || CharMatcher.anyOf(separator + "\"\n").matchesAnyOf(cell)
                            ? '"' + cell.replace("\"", "\"\"") + '"'
                            : cell);
            text.append(String.join(separator, cells)).append(rowEnd).append(pick(random, "", "", "", rowEnd));
        }
        return text.toString();
    }

    private static String pick(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
