package dsim.reports.print;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Listing;
import dsim.document.Status;
import java.util.Collections;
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
}
