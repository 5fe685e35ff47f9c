package dsim.scenarios.cli.replay;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Narration;
import dsim.scenarios.model.Scenario;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Holds the narration of a replay back, because the first line of the output is known only when the replay has ended.
/// A narration can be larger than the memory, so it waits in a temporary file.
final class HeldNarration implements Closeable {

    private final Console console;
    private Optional<Spool> spool = Optional.empty();

    private record Spool(Path file, PrintWriter writer, Narration narration) {}

    HeldNarration(Console console) {
        this.console = console;
    }

    /// Returns the listener that narrates the run. Call this at most once.
    Narration begin(Scenario scenario) throws IOException {
        Path file = Files.createTempFile("dsim-narration", ".txt");
        PrintWriter writer = new PrintWriter(file.toFile(), StandardCharsets.UTF_8);
        Narration narration = new Narration(scenario, Narration.linesTo(writer, console));
        spool = Optional.of(new Spool(file, writer, narration));
        return narration;
    }

    /// Prints the sentences and an empty line, if the narration was begun.
    void print() throws IOException {
        if (spool.isEmpty()) {
            return;
        }
        spool.get().narration().finish();
        if (spool.get().writer().checkError()) {
            console.report(
                    "the narration is incomplete, because '" + spool.get().file() + "' could not be written");
        }
        try (Reader sentences = Files.newBufferedReader(spool.get().file())) {
            sentences.transferTo(console.out());
        }
        console.out().print("\n");
    }

    @Override
    public void close() throws IOException {
        if (spool.isPresent()) {
            spool.get().writer().close();
            Files.deleteIfExists(spool.get().file());
        }
    }
}
