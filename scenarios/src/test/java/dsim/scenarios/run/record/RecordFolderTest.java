package dsim.scenarios.run.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordFolderTest {

    @TempDir
    private Path directory;

    private ImmutableList<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().collect(ImmutableList.toImmutableList());
        }
    }

    @Test
    void isRemovedIfARecordCannotBeWritten() throws IOException {
        Path inTheWay = Files.createDirectories(directory.resolve(RecordFolder.RUN));
        Files.writeString(inTheWay.resolve("file"), "");

        assertFalse(new RecordFolder(directory).writeIfAbsent("{}"));

        assertEquals(ImmutableList.of(RecordFolder.RUN), files());
    }

    @Test
    void isReusedAfterAKilledRun() throws IOException {
        new RecordFolder(directory).newEvents(); // and never closed

        assertEquals(1, files().size());
        assertTrue(new RecordFolder(directory).isFree());
    }

    @Test
    void removesTemporaryFilesOfKilledProcesses() throws IOException {
        Files.writeString(directory.resolve("events.jsonl.999999999.half"), "{");
        Files.writeString(directory.resolve("events.jsonl.1.half"), "{"); // the first process is always alive

        new RecordFolder(directory).writeIfAbsent("{}");

        assertEquals(ImmutableList.of("events.jsonl.1.half", RecordFolder.RUN), files());
    }

    @Test
    void writesAnEventLogAtomically() throws IOException {
        RecordFolder folder = new RecordFolder(directory);
        try (EventFile events = folder.newEvents()) {
            events.on(new TraceEvent().set(TraceEvent.Kind.FAULT, 5, TraceEvent.noNode(), "crash p1"));
            assertTrue(folder.events().isEmpty());

            events.keep();

            assertEquals(
                    ImmutableList.of("{\"event\": 1,\"at\": 5,\"kind\": \"fault\",\"subject\": \"crash p1\"}"),
                    Files.readAllLines(folder.events().orElseThrow()));
        }
        assertEquals(ImmutableList.of(RecordFolder.EVENTS), files());
    }

    @Test
    void removesAnIncompleteEventLog() throws IOException {
        try (EventFile events = new RecordFolder(directory).newEvents()) {
            events.on(new TraceEvent().set(TraceEvent.Kind.FAULT, 5, TraceEvent.noNode(), "crash p1"));
        }

        assertEquals(ImmutableList.of(), files());
    }

    @Test
    void isNotReusedWithOtherFiles() throws IOException {
        assertTrue(new RecordFolder(directory).isFree());
        assertTrue(new RecordFolder(directory.resolve("none")).isFree());
        Files.writeString(directory.resolve("file"), "");

        assertEquals(false, new RecordFolder(directory).isFree());
        assertThrows(IOException.class, () -> new RecordFolder(directory.resolve("file")).isFree());
    }
}
