package dsim.scenarios.program.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheTest {

    @TempDir
    private Path root;

    @Test
    void buildsOnceForAllWhoAskAtOnce() throws IOException {
        Cache cache = new Cache(root);
        AtomicInteger builds = new AtomicInteger();

        Set<String> seen = IntStream.range(0, 8)
                .parallel()
                .mapToObj(_ -> {
                    try {
                        Path entry = cache.get(
                                "entry",
                                draft -> Files.writeString(draft.resolve("file"), "build " + builds.incrementAndGet()));
                        return Files.readString(entry.resolve("file"));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .collect(Collectors.toSet());

        assertEquals(Set.of("build 1"), seen);
    }

    @Test
    void buildsAgainWhatIsDamaged() throws IOException {
        Cache cache = new Cache(root);
        Cache.Builder builder = draft -> Files.writeString(draft.resolve("file"), "whole");
        Path file = cache.get("entry", builder).resolve("file");

        Files.writeString(file, "who");
        String afterCut = Files.readString(cache.get("entry", builder).resolve("file"));
        Files.delete(file);
        String afterRemoval = Files.readString(cache.get("entry", builder).resolve("file"));

        assertEquals(List.of("whole", "whole"), List.of(afterCut, afterRemoval));
    }

    @Test
    void keepsNothingOfAFailedBuild() throws IOException {
        Cache cache = new Cache(root);

        assertThrows(
                IOException.class,
                () -> cache.get(
                        "entry",
                        draft -> Files.readString(
                                Files.createFile(draft.resolve("part")).resolve("missing"))));

        assertEquals(List.of("entry.lock"), List.of(root.toFile().list()));
    }

    @Test
    void removesAbandonedDraftsButNotOneThatMayBeInUse() throws IOException {
        Path interrupted = Files.createDirectory(root.resolve("draft-entry+1"));
        Path inUse = Files.createDirectory(root.resolve("draft-other+1"));
        Path old = Files.createDirectory(root.resolve("draft-third+1"));
        Files.setLastModifiedTime(
                old, FileTime.from(Files.getLastModifiedTime(old).toInstant().minusSeconds(86_400)));

        new Cache(root).get("entry", _ -> {});

        assertEquals(
                List.of(false, true, false),
                List.of(Files.exists(interrupted), Files.exists(inUse), Files.exists(old)));
    }

    @Test
    void removesWhatHasNotBeenUsedForAMonth() throws IOException {
        Cache cache = new Cache(root);
        Path old = Files.setLastModifiedTime(cache.get("old", _ -> {}), FileTime.fromMillis(0));
        Path used = Files.setLastModifiedTime(Files.createDirectory(root.resolve("used")), FileTime.fromMillis(0));

        cache.get("used", _ -> {});
        cache.get("new", _ -> {});

        assertEquals(List.of(false, true), List.of(Files.exists(old), Files.exists(used)));
    }
}
