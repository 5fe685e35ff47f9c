package dsim.reports.wording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Status;
import dsim.reports.print.HtmlPrinter;
import dsim.reports.print.JsonPrinter;
import dsim.reports.print.PlainText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineBreaksTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "after 8.6 s, at most; after|8.6 s,|at|most",
                "(−20 min) or 1,200.5 ms.; (−20 min)|or|1,200.5 ms.",
                "gains 2.27 % on 100 USD; gains|2.27 %|on|100 USD",
                "gives α = 2.53 ± 0.04 here; gives|α = 2.53 ± 0.04|here",
                "p3 sends 5 seeds 6 OK; p3|sends|5|seeds|6 OK",
                "from p3 ELECTION; from|p3|ELECTION"
            })
    void keepsANumberWithItsUnit(String text, String parts) {
        assertEquals(parts, String.join("|", LineBreaks.split(text)));
    }

    @Test
    void keepsTheStarOfAFootnoteWithItsWord() {
        assertEquals(List.of("rule", "top-half *", "fits"), LineBreaks.split("rule top-half * fits"));
    }

    @Test
    void tearsNoNumberAtAnyWidth() {
        String text = "no node leads for 6.553 s and so α = 2.5 holds";

        for (int width = 12; width < text.length(); width++) {
            for (List<String> lines : List.of(PlainText.wrapped(text, width), PlainText.folded(text, 0, width))) {
                assertEquals(text, String.join(" ", lines));
                assertTrue(lines.stream().anyMatch(line -> line.contains("6.553 s")), lines::toString);
                assertTrue(lines.stream().anyMatch(line -> line.contains("α = 2.5")), lines::toString);
            }
        }
    }

    @Test
    void tiesTheSentencesOfAPageButNotItsCommands() {
        Command command = new Command(ImmutableList.of("dsim", "run", "a = 5 s.yaml"));
        Document report = new Document(
                "title",
                Status.NONE,
                "",
                ImmutableList.of(Answer.of("It takes 5 s.")),
                Optional.empty(),
                ImmutableList.of(command));

        String page = HtmlPrinter.print(report);

        assertTrue(page.contains("It takes 5\u00a0s."));
        assertTrue(page.contains("a = 5 s.yaml"));
        assertTrue(JsonPrinter.print(report).contains("It takes 5 s."));
    }
}
