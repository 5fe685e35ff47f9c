package dsim.reports.print;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Listing;
import dsim.document.Status;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortAnswerTest {

    @ParameterizedTest
    @CsvSource({"5, true", "30, false"})
    void showsAllEvidenceOrSaysThatAPartIsMissing(int duties, boolean fits) {
        Answer answer = Answer.of()
                .showing(
                        new Listing("story", "", ImmutableList.of("p1 crashes")),
                        new Listing("duties", "Duties", ImmutableList.copyOf(Collections.nCopies(duties, "a duty"))));

        String text = TextPrinter.print(
                Document.of("A run", Status.FAIL, "1 check failed", ImmutableList.of(answer)),
                new TextStyle(80, true, false));

        assertEquals(fits, text.contains("Duties"), text);
        assertEquals(!fits, text.contains("did not fit"), text);
        assertTrue(text.lines().count() <= 32, text);
    }

    @Test
    void keepsTheSentenceOfAFailureOnTheLastScreen() {
        for (int rows = 1; rows <= 40; rows++) {
            Answer answer = Answer.of("The check fails.", "A remark.")
                    .showing(new Listing("story", "", ImmutableList.copyOf(Collections.nCopies(rows, "p1 crashes"))))
                    .leadingWith(1);

            String text = TextPrinter.print(
                    Document.of("A run", Status.FAIL, "1 check failed", ImmutableList.of(answer)),
                    new TextStyle(80, true, false));

            String rest = text.substring(text.indexOf("The check fails."));
            assertTrue(rest.lines().count() < 24, text);
            assertTrue(text.contains("\n\n  The check fails.\n\n"), text);
            assertEquals(rows <= 16, rest.contains("p1 crashes"), text);
        }
    }
}
