package dsim.reports.print;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Listing;
import dsim.document.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortAnswerTest {

    @ParameterizedTest
    @CsvSource({"1", "16", "40"})
    void neitherCutsNorJoinsNorMovesAnything(int rows) {
        List<String> story = Collections.nCopies(rows, "p1 crashes");
        Answer answer = Answer.of("The check fails.", "A remark.", "Another remark.")
                .showing(new Listing("story", "", ImmutableList.copyOf(story)))
                .leadingWith(1);

        String text = TextPrinter.print(
                Document.of("A run", Status.FAIL, "1 check failed", ImmutableList.of(answer)),
                new TextStyle(80, true, false));

        List<String> expected = new ArrayList<>(List.of("A run", "The check fails."));
        expected.addAll(story);
        expected.addAll(List.of("A remark.", "Another remark."));
        assertEquals(
                expected,
                text.lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .takeWhile(line -> !line.startsWith("FAIL"))
                        .toList());
    }
}
