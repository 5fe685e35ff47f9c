package dsim.scenarios.cli.output;

import com.google.common.collect.Iterables;
import com.google.common.io.ByteSource;
import dsim.document.Document;
import dsim.reports.print.CsvPrinter;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.cli.console.Console;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// An HTML report with its data in files beside it. The user has not named these, so they replace only what dsim wrote:
/// the page lists their hashes, by which the next page recognizes them.
public record PageFiles(Console console, ResultFile page, Function<Document, String> printer, boolean hasCsv) {

    /// Writes the page and its data.
    ///
    /// @param keepsCopies whether to keep the earlier page and its data as copies
    public void write(Document report, boolean keepsCopies) {
        try (Spool json = new Spool();
                Spool csv = new Spool()) {
            Map<String, ByteSource> data = new LinkedHashMap<>();
            JsonPrinter.print(report, json);
            data.put(".json", json.bytes());
            if (hasCsv) {
                CsvPrinter.print(report, csv);
                data.put(".csv", csv.bytes());
            }
            write(report, data, keepsCopies);
        }
    }

    private void write(Document report, Map<String, ByteSource> data, boolean keepsCopies) {
        String before = page.content()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse("");
        String hashes = data.values().stream().map(PageFiles::hash).collect(Collectors.joining(" "));
        String html = printer.apply(report)
                .replaceFirst("<title>", "<meta name=\"data-files\" content=\"" + hashes + "\">\n<title>");
        Map<ResultFile, ByteSource> files = new LinkedHashMap<>();
        files.put(page, ByteSource.wrap(html.getBytes(StandardCharsets.UTF_8)));
        data.forEach((ending, bytes) -> files.put(beside(ending, bytes, before), bytes));
        if (keepsCopies) {
            files.keySet().forEach(ResultFile::keepCopy);
        }

        Iterator<String> outcomes = ResultFile.storeAll(files).iterator();
        console.report(page + outcomes.next());
        page.finish();
        Iterator<String> endings = data.keySet().iterator();
        for (ResultFile file : Iterables.skip(files.keySet(), 1)) {
            report(page.withEnding(endings.next()), file, outcomes.next());
            file.finish();
        }
    }

    /// The first file beside the page that is free, or belongs to the page.
    private ResultFile beside(String ending, ByteSource bytes, String pageBefore) {
        ResultFile file = page.withEnding(ending);
        for (int number = 2;
                file.isTakenUnlessHash(old -> pageBefore.contains(old) || old.equals(hash(bytes)));
                number++) {
            file = page.withEnding("-" + number + ending);
        }
        return file.own();
    }

    private void report(ResultFile usual, ResultFile file, String outcome) {
        if (!file.name().equals(usual.name())) {
            console.report(usual + " is kept, since it does not belong to this page; " + file + outcome);
        } else {
            console.report(file + outcome);
        }
    }

    private static String hash(ByteSource content) {
        return ResultFile.hash(content).orElseThrow();
    }
}
