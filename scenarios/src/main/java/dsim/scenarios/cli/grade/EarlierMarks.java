package dsim.scenarios.cli.grade;

import com.google.common.io.MoreFiles;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import dsim.document.WordList;
import dsim.reports.table.SavedText;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.output.CopyRule;
import dsim.scenarios.grade.Mark;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Keeps a copy of an earlier table or page if the new marks would drop one of its students, or take away a student's
/// result. That happens when a teacher grades one late student with the file names of the whole class.
///
/// @param marks the new marks
record EarlierMarks(Console console, List<Mark> marks) implements CopyRule {

    /// The columns of the table, which are also the fields of the JSON file.
    private static final String STUDENT = "student";

    private static final String CAUSE = "cause";

    @Override
    public boolean keepsTable(Path table) {
        return keeps(table, () -> rowsOfTable(text(table)));
    }

    /// The students of a page are listed in the JSON file beside it.
    @Override
    public boolean keepsPage(Path page) {
        Path data = page.resolveSibling(MoreFiles.getNameWithoutExtension(page) + ".json");
        return keeps(page, () -> rowsOfJson(text(data)));
    }

    private interface Rows {
        List<? extends Map<?, ?>> read() throws IOException, BrokenRecordException;
    }

    private boolean keeps(Path file, Rows earlier) {
        if (!Files.isRegularFile(console.directory().resolve(file))) {
            return false;
        }
        try {
            List<String> lost = earlier.read().stream()
                    .filter(this::isLost)
                    .map(row -> String.valueOf(row.get(STUDENT)))
                    .toList();
            if (!lost.isEmpty()) {
                console.report(file + " has marks that the new file lacks, so it is kept as a copy: "
                        + WordList.abridged(lost, 5));
            }
            return !lost.isEmpty();
        } catch (IOException | BrokenRecordException | CsvParseException _) {
            return true; // nobody knows which marks it has
        }
    }

    private boolean isLost(Map<?, ?> row) {
        boolean hadResult = Stream.of(Mark.Kind.NO_RESULT, Mark.Kind.NO_FOLDER)
                .noneMatch(kind -> kind.toString().equals(row.get(CAUSE)));
        return row.containsKey(STUDENT)
                && marks.stream()
                        .filter(mark -> mark.submission().student().equals(row.get(STUDENT)))
                        .noneMatch(mark -> !hadResult || hasResult(mark));
    }

    /// With a class list, the students who are not graded still have rows.
    private static boolean hasResult(Mark mark) {
        return mark.submission().hasFolder() && mark.finding().kind() != Mark.Kind.NO_RESULT;
    }

    private String text(Path file) throws IOException {
        return SavedText.decodeLenient(Files.readAllBytes(console.directory().resolve(file)));
    }

    private static List<Map<String, String>> rowsOfTable(String text) throws IOException {
        try (CsvReader<NamedCsvRecord> rows = CsvReader.builder().ofNamedCsvRecord(text)) {
            return rows.stream().map(NamedCsvRecord::getFieldsAsMap).toList();
        }
    }

    private static List<Map<?, ?>> rowsOfJson(String text) throws IOException, BrokenRecordException {
        if (!(JsonReader.object(text).get("students") instanceof List<?> rows)) {
            throw new IOException("the file lists no students");
        }
        return rows.stream()
                .filter(Map.class::isInstance)
                .<Map<?, ?>>map(row -> (Map<?, ?>) row)
                .toList();
    }
}
