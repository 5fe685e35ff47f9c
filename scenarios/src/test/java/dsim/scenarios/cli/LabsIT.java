package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableMap;
import dsim.algorithms.bitcoin.peer.MainBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The assignments mark edited copies of their reference solutions. A defect costs the points of its duties, and another wording none. */
@Tag("proof")
class LabsIT {

    private final Map<String, String> expected = new LinkedHashMap<>();
    private PythonLab lab;
    private String program = "";

    @BeforeEach
    void createLab(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    private void create(String example, String file, String ofSkeleton) throws IOException {
        lab.dsim("new python lab --example assignment-" + example).assertSays(0);
        program = file;
        save("skeleton", ofSkeleton, Files.readString(lab.directory().resolve("lab/skeleton/" + file)));
    }

    /** Hands in the reference solution with some texts replaced, each by the one after it. */
    private void handIn(String student, String points, String... edits) throws IOException {
        String text = Files.readString(lab.directory().resolve("lab/reference/" + program));
        for (int i = 0; i < edits.length; i += 2) {
            assertTrue(text.contains(edits[i]), edits[i]);
            text = text.replace(edits[i], edits[i + 1]);
        }
        save(student, points, text);
    }

    private void save(String student, String points, String text) throws IOException {
        Files.writeString(
                Files.createDirectories(lab.directory().resolve("all/" + student))
                        .resolve(program),
                text);
        expected.put(student, points);
    }

    private ImmutableMap<String, String> marks(String... duties) throws IOException {
        lab.dsim("grade lab/lab.yaml all --reference lab/reference --class lab/class.csv --seeds 1 --no-variations"
                        + " --csv m.csv")
                .assertSays(1);
        return new Marks(lab.directory().resolve("m.csv")).columns(duties);
    }

    @Test
    void marksClientsOfTheGcd() throws IOException {
        create("gcd", "lab1.py", "0 0 0 0");
        handIn("old", "4 2 3 1", "HOWDY", "JOIN", "\"BEGIN\")", "\"HELLO\")[1]");
        handIn("short", "0 2 3 1", "\"HOWDY\"):", "\"HOWDY\")[:-1]:");
        handIn("rude", "0 2 3 1", "BEGIN", "HEY");
        handIn("quiet", "4 0 3 1", "\"BEGIN\")", "\"BEGIN\")[0]");
        handIn("frail", "4 2 0 1", "(OSError, EOFError)", "socket.timeout");
        handIn("patient", "4 2 3 0", "TIMEOUT = 1.5", "TIMEOUT = None");
        handIn("port", "open open open open", "int(sys.argv[2])", "7000");

        assertEquals(expected, marks("greets", "reports", "dead", "silent"));
    }

    @Test
    void marksSubscribers() throws IOException {
        create("forex", "lab3.py", "1 0 0 0 open open open");
        handIn(
                "percent",
                "1 3 2 1 1 1 1",
                "    print(f\"exchange {source} for {amount:.4f} {target}\")",
                "print(f'{cycle} pays {amount - 100:.2f}%' if cycle else 'nothing')");
        handIn("backwards", "1 0 0 0 1 1 0", "cycle[::-1]", "cycle");
        handIn("dollar", "1 3 2 0 1 1 1", "in zip(cycle, cycle[1:])", "in zip(cycle, cycle[1:] * ('USD' in cycle))");
        handIn("late", "1 3 2 1 0 1 1", "stamp >= quotes[market][0]", "True");
        handIn("expired", "1 3 2 1 1 0 1", "MAX_AGE = 1.5", "MAX_AGE = 60");
        handIn(
                "eager",
                "1 3 2 1 1 1 0",
                "        return []",
                "        return ['GBP', 'EUR' if ('GBP', 'EUR') in rates else 'USD', 'GBP']");
        handIn("endian", "0 open open open open open open", "\">H\"", "\"<H\"");
        handIn("layout", "1 open open open open open open", "record[:3].decode()", "record[8:11].decode()");

        assertEquals(expected, marks("subscribes", "cycle-3", "cycle-4", "no-dollar", "late", "expired", "no-false"));
    }

    @Test
    void marksBitcoinClients() throws IOException {
        assumeTrue(MainBlocks.found().reach(MainBlocks.HEIGHT), "needs the blocks of the main network");
        create("bitcoin", "lab5.py", "0 0 0");
        handIn("order", "2 5 3", "[::-1].hex()", ".hex().upper()");
        handIn("next", "2 0 3", "return hashes[height]", "return hashes[height + 1]");
        handIn("constant", "2 0 3", "int(sys.argv[3])", "170");
        handIn("stale", "2 5 0", "header[:36] + hashes[0] + header[68:]", "header");
        handIn("root", "2 5 open", "digest(left + right)", "digest(right + left)");
        handIn("own", "2 open 3", "int(sys.argv[3])", "1291");
        handIn("listed", "2 5 3", "int(sys.argv[3])", "1291");
        lab.write("lab/class.csv", Files.readString(lab.directory().resolve("lab/class.csv")) + "listed,1291\n");

        assertEquals(expected, marks("handshake", "fetches", "tampers"));
    }
}
