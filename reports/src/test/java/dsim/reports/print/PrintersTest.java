package dsim.reports.print;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.document.Answer;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Column;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Listing;
import dsim.document.Paragraphs;
import dsim.document.Presentation;
import dsim.document.Section;
import dsim.document.Series;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Timeline;
import dsim.document.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PrintersTest {

    private static final Command REPLAY = new Command(ImmutableList.of(
            "dsim",
            "run",
            "my runs/it's.yaml",
            "--set",
            "network.loss=30%",
            "--set",
            "nodes.p.params={order: smallest}"));

    /** Everything that a report can hold, with text from a hostile peer. */
    private static final Document REPORT = new Document(
            "A run & its <report>",
            Status.FAIL,
            "1 of 2 checks failed",
            ImmutableList.of(
                    Facts.topLevel(
                            new Fact("seed", "", new Value.Whole(new BigInteger("18446744073709551615"))),
                            Facts.fact("question", Value.of("Does \u001b[31mp3\u001b[0m lead?\nFAKE")),
                            Facts.fact("duration", new Value.Time(3_140_159_265L)),
                            Facts.fact("size", new Value.Quantity(1234567, 0, "bytes"))),
                    Table.titled(
                                    "checks",
                                    "Checks",
                                    Column.words("holds", "result"),
                                    Column.words("name", "check"),
                                    Column.numbers("at", "", "s"),
                                    Column.below("says", "observed"))
                            .row(new Value.Check(true), Value.of("always one"), new Value.Time(5), Value.of("p7 leads"))
                            .row(
                                    new Value.Check(false),
                                    Value.of("eventually two"),
                                    Value.NONE,
                                    Value.of(
                                            "a long sentence that does not fit beside the other columns, so it stands below"
                                                    + " its row"))
                            .build(),
                    Facts.of(
                            "metrics",
                            "Metrics",
                            Facts.fact(
                                    "sent",
                                    new Value.Total(
                                            Optional.of(new Value.Quantity(15, 0, "")),
                                            ImmutableMap.of(
                                                    "OK", new Value.Quantity(12, 0, ""),
                                                    "OK-to-dead", new Value.Quantity(2, 0, ""),
                                                    "PING", new Value.Quantity(3, 0, "")))),
                            Facts.fact("mean", new Value.Estimate(12.345678, 12.0, 12.8)),
                            Facts.fact("missing", Value.NONE)),
                    Chart.titled("growth", "Growth", Axis.linear("n"), Axis.linear("messages"))
                            .with(Series.line("n²", new double[] {1, 2}, new double[] {1, 4}))
                            .caption("It grows <fast>.")
                            .build(),
                    Timeline.titled("roles", "Roles", Axis.linear("time [s]"))
                            .span("p1", 0, 2.5, "leader")
                            .mark("p2", 1, "crash")
                            .build(),
                    new Listing("log", "Log", ImmutableList.of("  1  p1   send")),
                    new Paragraphs("notes", "Notes", ImmutableList.of("Messages to crashed nodes are counted."))),
            Optional.empty(),
            ImmutableList.of(REPLAY));

    @Test
    void printText() {
        assertEquals("""
                A run & its <report>

                  question  Does \\u001b[31mp3\\u001b[0m lead?\\u000aFAKE
                  duration  3.140 s
                  size      1,234,567 bytes

                Checks
                  result  check           observed
                  passed  always one      p7 leads
                  FAILED  eventually two
                          a long sentence that does not fit beside the other columns, so it stands below its row

                Metrics
                  sent      15 (OK 12 (2 to dead), PING 3)
                  mean      12.35 (12.00 to 12.80)
                  missing   –

                Log
                    1  p1   send

                Notes
                  Messages to crashed nodes are counted.

                  FAIL      1 of 2 checks failed
                  next      dsim run 'my runs/it'\\''s.yaml' --set network.loss=30% --set 'nodes.p.params={order: smallest}'
                """, printed(REPORT));
    }

    @Test
    void omitRowsOnlyOfATableWithoutAFailure() {
        List<Integer> students = IntStream.range(0, 100).boxed().toList();
        for (int failing : List.of(50, -1)) {
            Table marks = Table.of("", "Marks", students)
                    .words("", "student", n -> "s" + n)
                    .words("", "result", n -> n != failing)
                    .build();

            String text = printed(Document.of("Class", Status.PASS, "", List.of(marks)));

            assertEquals(failing >= 0, text.contains("s49"), text);
        }
    }

    @Test
    void printJsonWithFullPrecision() {
        assertEquals("""
                {
                  "title": "A run & its <report>",
                  "verdict": "fail",
                  "summary": "1 of 2 checks failed",
                  "seed": 18446744073709551615,
                  "question": "Does \\u001b[31mp3\\u001b[0m lead?\\nFAKE",
                  "duration": 3140159265,
                  "size": 1234567,
                  "checks": [
                    {
                      "holds": true,
                      "name": "always one",
                      "at": 5,
                      "says": "p7 leads"
                    },
                    {
                      "holds": false,
                      "name": "eventually two",
                      "at": null,
                      "says": "a long sentence that does not fit beside the other columns, so it stands below its row"
                    }
                  ],
                  "metrics": {
                    "sent": {
                      "value": 15,
                      "OK": 12,
                      "OK-to-dead": 2,
                      "PING": 3
                    },
                    "mean": {
                      "mean": 12.345678,
                      "low": 12,
                      "high": 12.8
                    },
                    "missing": null
                  },
                  "growth": {
                    "x": "n",
                    "y": "messages",
                    "series": [
                      {
                        "name": "n²",
                        "x": [1,2],
                        "y": [1,4]
                      }
                    ],
                    "rules": []
                  },
                  "roles": {
                    "unit": "time [s]",
                    "spans": [
                      {
                        "lane": "p1",
                        "from": 0,
                        "to": 2.5,
                        "kind": "leader"
                      }
                    ],
                    "marks": [
                      {
                        "lane": "p2",
                        "at": 1,
                        "kind": "crash"
                      }
                    ]
                  },
                  "log": [
                    "  1  p1   send"
                  ],
                  "notes": [
                    "Messages to crashed nodes are counted."
                  ],
                  "next": [
                    "dsim run 'my runs/it'\\\\''s.yaml' --set network.loss=30% --set 'nodes.p.params={order: smallest}'"
                  ]
                }
                """, JsonPrinter.print(REPORT));
    }

    @Test
    void printCsvWithAColumnForEachPart() {
        Table data = Table.titled(
                        "runs",
                        "Runs",
                        Column.numbers("seed", "seed", ""),
                        Column.words("says", "says"),
                        Column.numbers("time", "time", "s"),
                        Column.numbers("metrics", "", ""))
                .row(Value.of(1), Value.of("a, \"b\"\nc"), new Value.Time(1_500_000_000), parts("x", 1 / 3.0))
                .row(Value.of(1234567), Value.of(""), Value.NONE, parts("y", 2))
                .build();

        Document document =
                new Document("t", Status.NONE, "", ImmutableList.of(), Optional.of(data), ImmutableList.of());

        StringBuilder csv = new StringBuilder();
        CsvPrinter.print(document, csv::append);

        assertEquals(
                "seed,says,time [s],x [ms],y [ms]\r\n"
                        + "1,\"a, \"\"b\"\"\\u000ac\",1.5,0.3333333333333333,\r\n"
                        + "1234567,,,,2\r\n",
                csv.toString());
    }

    private static Value parts(String name, double value) {
        return new Value.Total(Optional.empty(), ImmutableMap.of(name, new Value.Quantity(value, 2, "ms")));
    }

    @Test
    void printTablesAsMarkdown() {
        Table table = Table.titled("", "Means", Column.words("", "a|b"), Column.numbers("", "n", "ms"))
                .row(Value.of("c_d"), Value.of(12))
                .build();

        assertEquals("""
                Means:

                | a\\|b | n \\[ms\\] |
                | --- | ---: |
                | c\\_d | 12 |
                """, MarkdownPrinter.print(document(table)));
    }

    private static Document document(Section section) {
        return new Document("t", Status.NONE, "", ImmutableList.of(section), Optional.empty(), ImmutableList.of());
    }

    /** Number columns that do not fit on a line are printed in blocks, each starting with the first column. */
    @Test
    void limitTheWidthOfTables() {
        List<Column> columns = new ArrayList<>(List.of(Column.words("seed", "seed")));
        List<Value> values = new ArrayList<>(List.of(Value.of("z".repeat(120))));
        for (int i = 0; i < 15; i++) {
            columns.add(Column.numbers("m" + i, "metric " + i, "ms"));
            values.add(Value.of(1_000_000_000L + i));
        }
        Table table = Table.titled("wide", "T".repeat(20) + " T".repeat(60), columns.toArray(Column[]::new))
                .row(values.toArray())
                .build();

        String text = printed(document(table));

        text.lines().forEach(line -> assertTrue(line.codePointCount(0, line.length()) <= PlainText.WIDTH, line));
        for (int i = 0; i < 15; i++) {
            assertTrue(text.contains("metric " + i + " [ms]"), text);
        }
    }

    @Test
    void printSelfContainedHtml() {
        String html = HtmlPrinter.print(REPORT);

        assertFalse(html.replace("http://www.w3.org/2000/svg", "").matches("(?s).*(<script |src=|https?:|@import).*"));
        assertTrue(html.contains("default-src 'none'"));
        for (String part : List.of(
                "<h1>A run &amp; its &lt;report&gt;</h1>",
                "✗ fail",
                "Does \\u001b[31mp3",
                "<td class=\"bad\">✗ failed</td><td>eventually two</td>",
                "15 (OK 12 (2 to dead), PING 3)",
                "It grows &lt;fast&gt;.",
                "dsim run &#39;my runs/it")) {
            assertTrue(html.contains(part), part);
        }
        Matcher ids = Pattern.compile(" id=\"([^\"]+)\"").matcher(html);
        Set<String> seen = new HashSet<>();
        while (ids.find()) {
            assertTrue(seen.add(ids.group(1)), ids.group(1));
        }
        for (String tag :
                List.of("body", "h2", "dl", "dt", "dd", "p", "table", "tr", "td", "figure", "div", "svg", "pre")) {
            assertEquals(html.split("<" + tag + "[ >]", -1).length, html.split("</" + tag + ">", -1).length, tag);
        }
    }

    @Test
    void keepTheVerdictBesideATableWithItsKey() {
        Table table = Table.titled("verdict", "Jury", Column.words("vote", "vote"))
                .row("yes")
                .build();

        Map<String, Object> json = JsonPrinter.object(Document.of("Trial", Status.FAIL, "", List.of(table)));

        assertEquals(
                Map.of("title", "Trial", "verdict", "fail", "verdictSection", List.of(Map.of("vote", "yes"))), json);
    }

    @Test
    void keepThePresentationWhenAReportIsChanged() {
        Table rows = Table.of("", "", IntStream.range(100, 130).boxed().toList())
                .numbers("", "n", n -> n)
                .build();
        Document plain =
                Document.of("Study", Status.PASS, "", List.of(Answer.of("Done.").showing(rows)));
        TextStyle brief = new TextStyle(80, true, false);

        Document changed = plain.presented(it -> it.with(Presentation.Wish.ALL_ROWS))
                .withVerdict(Status.INCONCLUSIVE, "interrupted")
                .withNext(List.of())
                .with(Answer.of("More."));

        assertFalse(TextPrinter.print(plain, brief).contains("115"));
        assertTrue(TextPrinter.print(changed, brief).contains("115"));
    }

    @Test
    void wordTheVerdictByThePresentationAndNotByAKey() {
        Document report =
                Document.of("Class", Status.VACUOUS, "why", List.of(Facts.topLevel(Facts.fact("studentGroups", 3))));
        Document hinted = report.presented(plain -> plain.withVerdictWord(Status.VACUOUS, "open"));

        assertTrue(printed(report.presented(Presentation::withAnsweringPartner)).contains("VACUOUS"));
        assertTrue(printed(hinted).contains("OPEN"));
        assertEquals(JsonPrinter.object(report), JsonPrinter.object(hinted));
    }

    private static String printed(Document document) {
        return TextPrinter.print(document, new TextStyle(PlainText.WIDTH, false, false));
    }
}
