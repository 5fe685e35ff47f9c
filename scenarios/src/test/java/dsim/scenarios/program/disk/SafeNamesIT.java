package dsim.scenarios.program.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.program.ProgramLab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The runtimes announce each change of names, so that a sync makes the change safe without listing the disk.
@Tag("proof")
class SafeNamesIT {

    private final ProgramLab lab;

    SafeNamesIT(@TempDir Path directory) {
        lab = new ProgramLab(directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"python: p.py", "java: Main.java"})
    void syncCoversAReplacedDirectoryAndAMovedFileOfTheUser(String program) throws IOException {
        lab.with("given", "").with("p.py", """
                import os, time
                def store(name):
                    with open(name, "wb") as file:
                        os.fsync(file)
                if not os.path.exists("a"):
                    os.mkdir("a"), os.mkdir("b"), store("a/old"), store("a.log"), store("b/new")
                    os.rename("given", "b/given")
                    store("a.log")
                    os.rename("a", "c"), os.rename("b", "a")
                    store("a.log")
                    open("late", "wb").close()
                print(*os.listdir("a"), *os.listdir("c"), os.stat("a.log").st_nlink, int(os.path.exists("late")))
                time.sleep(99)
                """).with("Main.java", """
                import java.io.*;
                import java.nio.file.*;
                public class Main {
                    static void store(String name) throws IOException {
                        try (var file = new FileOutputStream(name)) { file.getFD().sync(); }
                    }
                    static String list(String name) { return String.join(" ", new File(name).list()) + " "; }
                    public static void main(String[] args) throws Exception {
                        if (new File("a").mkdir()) {
                            new File("b").mkdir(); store("a/old"); store("a.log"); store("b/new");
                            Files.move(Path.of("given"), Path.of("b/given"));
                            store("a.log");
                            new File("a").renameTo(new File("c")); Files.move(Path.of("b"), Path.of("a"));
                            store("a.log");
                            new File("late").createNewFile();
                        }
                        System.out.println(list("a") + list("c") + Files.getAttribute(Path.of("a.log"), "unix:nlink")
                                + (new File("late").exists() ? " 1" : " 0"));
                        Thread.sleep(99_000);
                    }
                }
                """);

        ProgramLab.Ran ran =
                lab.run("nodes: {p: {count: 4, " + program + "}}\nfaults: [{at: 290ms, for: 1s, power-loss: p}]");

        assertThat(ran.lines()).hasSize(8).containsOnly("given new old 1 1", "given new old 1 0");
    }
}
