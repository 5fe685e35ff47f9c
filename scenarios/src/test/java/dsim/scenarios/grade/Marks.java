package dsim.scenarios.grade;

import com.google.common.collect.ImmutableMap;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;

/// The CSV file of `grade`.
record Marks(Path file) {

    /// Some cells of each student, between spaces.
    ImmutableMap<String, String> columns(String... names) throws IOException {
        try (CsvReader<NamedCsvRecord> rows =
                CsvReader.builder().ofNamedCsvRecord(Files.readString(file).replace("\uFEFF", ""))) {
            return rows.stream()
                    .collect(ImmutableMap.toImmutableMap(
                            row -> row.getField("student"),
                            row -> Arrays.stream(names).map(row::getField).collect(Collectors.joining(" "))));
        }
    }
}
