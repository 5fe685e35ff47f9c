package dsim.scenarios.program.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The lab of `new java`, from its first run to its repair.
@Tag("proof")
class JavaLabIT {

    private JavaLab lab;

    @BeforeEach
    void create(@TempDir Path directory) {
        lab = new JavaLab(directory);
        lab.dsim("new java lab").assertSays(0, "hunt lab/chaos.yaml");
    }

    private void edit(String before, String after) throws IOException {
        String source = Files.readString(lab.directory().resolve("lab/Bully.java"));
        assertTrue(source.contains(before));
        lab.write("lab/Bully.java", source.replace(before, after));
    }

    @Test
    void runsAndReplaysAndNamesAnEdit() throws IOException {
        Shell.Said run = lab.dsim("run lab/lab.yaml --narrate --out record");

        run.assertSays(
                0,
                "p runs java",
                "p1: Leader is 4",
                "p1 still waits at Bully.java:41",
                "(COORDINATOR 13, ELECTION 6, OK 6, PROBE");
        String record = Files.readString(lab.directory().resolve("record/run.json"));
        assertTrue(record.contains("\"java\": \"" + System.getProperty("java.version")), record);
        assertFalse(Pattern.compile("(?i)python").matcher(run.out() + record).find(), record);
        assertEquals(
                Set.of("Bully.java", "Message.java", "lab.yaml", "chaos.yaml"),
                Set.of(lab.directory().resolve("lab").toFile().list()));
        lab.dsim("replay record --run-programs").assertSays(0, "identical");
        edit("Leader is ", "Leader is  ");
        lab.dsim("replay record --run-programs").assertSays(3, "Bully.java was edited");
    }

    @Test
    @Tag("release")
    void hasADefectThatHuntFinds() throws IOException {
        lab.dsim("hunt lab/chaos.yaml --seeds 1..2 --no-shrink").assertSays(1, "knows no leader");

        edit("Message.Type.OK);\n                if (leader != id) {", "Message.Type.OK);\n{");

        lab.dsim("hunt lab/chaos.yaml --seeds 1..2").assertSays(0);
    }

    @Test
    void saysThatAStudentsProgramDidNotStart() throws IOException {
        edit("leader = member;", "leader = \"x\";");

        lab.dsim("run lab/lab.yaml").assertSays(2, "Bully.java does not compile: Bully.java:103: incompatible types");
        lab.dsim("grade lab/lab.yaml lab").assertSays(1, "did not start", "Bully.java:103");
    }
}
