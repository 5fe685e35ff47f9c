package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Gives the tests of a class one browser, and fails a test whose page has reported an error.
@Tag("proof")
@Tag("packaged")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class WithVisitor {

    @AutoClose
    Visitor visitor;

    Path directory;

    @BeforeAll
    void startBrowser(@TempDir Path temporary) throws IOException {
        directory = temporary;
        visitor = new Visitor(temporary);
    }

    /// The tests share a tab, in which drafts and work would stay.
    @AfterEach
    void forgetDrafts() {
        visitor.read("location.protocol === 'file:' && localStorage.clear()");
    }

    @AfterEach
    void assertNoErrors() {
        assertEquals(List.of(), visitor.errors());
    }
}
