package dsim.scenarios.cli.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.storage.PageRecord;
import dsim.scenarios.testkit.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Whoever gets only the page of a found failure can replay the failure.
class FailurePageTest {

    @TempDir
    private Path finder;

    @TempDir
    private Path receiver;

    private String page(String name) throws IOException {
        return Files.readString(finder.resolve(name));
    }

    @ParameterizedTest
    @CsvSource({
        "hunt bully-bug-old-leader --seeds 18..18, hunt-bully-bug-old-leader-18",
        "hunt bully-bug-old-leader --seeds 18..18 --no-shrink --nodes 5, hunt-bully-bug-old-leader-18",
        "explore bully-bug-no-repeat, explore-bully-bug-no-repeat"
    })
    @Tag("proof")
    void containsTheRecordThatRunWrites(String search, String found) throws IOException, BrokenRecordException {
        Commands dsim = new Commands(finder);
        dsim.run(search + " --html bug.html").assertSays(ExitCode.FAILED);
        String digest = dsim.digest("run " + found + ".yaml --html run.html");

        for (String name : new String[] {found + ".html", "bug.html"}) {
            Files.copy(finder.resolve(name), receiver.resolve(name));
            Commands other = new Commands(receiver);

            assertThat(PageRecord.extract(page(name))).isEqualTo(PageRecord.extract(page("run.html")));
            assertThat(page(name)).contains("<pre>dsim replay " + name + "</pre>");
            assertThat(PageRecord.isOfSearch(page(name))).isTrue();
            other.run("replay " + name).assertSays(ExitCode.OK);
            assertThat(other.digest("run " + name)).isEqualTo(digest);
            other.run("diff " + name + " " + found + ".html").assertSays(ExitCode.OK);
        }
        assertThat(PageRecord.isOfSearch(page("run.html"))).isFalse();
    }

    @Test
    void isMarkedButHasNoRecordIfNothingHasFailed() throws IOException {
        Commands dsim = new Commands(finder);

        dsim.run("hunt bully-leader-crash --seeds 1..2 --html none.html").assertSays(ExitCode.OK);

        assertThat(PageRecord.isOfSearch(page("none.html"))).isTrue();
        assertThat(page("none.html")).doesNotContain("dsim replay");
        dsim.run("replay none.html").assertSays(ExitCode.USAGE, "contains no record");
    }
}
