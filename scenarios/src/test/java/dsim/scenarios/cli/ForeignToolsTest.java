package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.document.Document;
import dsim.document.Status;
import dsim.document.Table;
import dsim.reports.print.CsvPrinter;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Output keeps to the rules of the tools that read it.
class ForeignToolsTest {

    @TempDir
    private Path directory;

    private String export(String format, String nodes) throws IOException {
        Files.writeString(
                directory.resolve("a.yaml"),
                "{stop: {at: 500ms}, network: {latency: 100us..101us}, nodes: " + nodes + "}");
        return Shell.in(directory).run("export", "a.yaml", "--format", format).out();
    }

    @Test
    void perfettoGetsNoOverlappingSlices() throws IOException {
        JsonNode trace = JsonMapper.shared().readTree(export("perfetto", "{p: {run: bully, count: 20}}"));

        List<JsonNode> slices = trace.get("traceEvents")
                .valueStream()
                .filter(event -> event.has("dur"))
                .toList();
        assertTrue(slices.size() > 700);
        for (int i = 1; i < slices.size(); i++) {
            double end = slices.get(i - 1).get("ts").asDouble()
                    + slices.get(i - 1).get("dur").asDouble();
            assertTrue(end < slices.get(i).get("ts").asDouble(), slices.get(i).toString());
        }
    }

    @Test
    void mermaidGetsAtMostFiftyThousandCharacters() throws IOException {
        int length = export("mermaid", "{replica-server: {run: chang-roberts, count: 600}}")
                .length();

        assertTrue(length > 48_000 && length <= 50_000, length + " characters");
    }

    @Test
    void spreadsheetsGetNoFormulas() {
        Table table = Table.of("", "", List.of("=1+2", "+3+4", "-5+6", " @SUM(7)", "a;=8", "-1.5", "a=b"))
                .words("", "=name", text -> text)
                .build();

        StringBuilder csv = new StringBuilder();
        CsvPrinter.print(
                new Document("", Status.NONE, "", ImmutableList.of(table), Optional.empty(), ImmutableList.of()),
                csv::append);

        assertEquals(
                List.of("'=name", "'=1+2", "'+3+4", "'-5+6", "' @SUM(7)", "a;'=8", "-1.5", "a=b"),
                csv.toString().lines().toList());
    }
}
