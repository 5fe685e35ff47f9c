package dsim.scenarios.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.Tag;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static dsim.scenarios.cli.JavaLab.assertSays;

/** The lab of {@code new java}, from its first run to its repair. */
class JavaLabIT {

    private JavaLab lab;

    @BeforeEach
    void create(@TempDir Path directory) {
        lab = new JavaLab(directory);
        assertSays(lab.dsim("new java lab"), 0, "hunt lab/chaos.yaml");
    }

    private void edit(String before, String after) throws IOException {
        String source = Files.readString(lab.directory().resolve("lab/Bully.java"));
        assertTrue(source.contains(before));
        lab.write("lab/Bully.java", source.replace(before, after));
    }

    @Test
    void runsAndReplaysAndNamesAnEdit() throws IOException {
        Shell.Said run = lab.dsim("run lab/lab.yaml --narrate --out record");

        assertSays(run, 0, "p runs java", "p1: Leader is 4", "p1 still waits at Bully.java:41", "(COORDINATOR 13, ELECTION 9, OK 9, PROBE");
        String record = Files.readString(lab.directory().resolve("record/run.json"));
        assertTrue(record.contains("\"java\": \"" + System.getProperty("java.version")), record);
        assertFalse(Pattern.compile("(?i)python").matcher(run.out() + record).find(), record);
        assertEquals(Set.of("Bully.java", "Message.java", "lab.yaml", "chaos.yaml"), Set.of(lab.directory().resolve("lab").toFile().list()));
        assertSays(lab.dsim("replay record --run-programs"), 0, "identical");
        edit("Leader is ", "Leader is  ");
        assertSays(lab.dsim("replay record --run-programs"), 3, "Bully.java was edited");
    }

    @Test
    @Tag("proof")
    void hasADefectThatHuntFinds() throws IOException {
        assertSays(lab.dsim("hunt lab/chaos.yaml --seeds 1..2 --no-shrink"), 1, "knows no leader");

        edit("Message.Type.OK);\n                if (leader != id) {", "Message.Type.OK);\n{");

        assertSays(lab.dsim("hunt lab/chaos.yaml --seeds 1..2"), 0);
    }

    @Test
    void saysThatAStudentsProgramDidNotStart() throws IOException {
        edit("leader = member;", "leader = \"x\";");

        assertSays(lab.dsim("run lab/lab.yaml"), 2, "Bully.java does not compile: Bully.java:104: incompatible types");
        assertSays(lab.dsim("grade lab/lab.yaml lab"), 1, "did not start", "Bully.java:104");
    }
}
