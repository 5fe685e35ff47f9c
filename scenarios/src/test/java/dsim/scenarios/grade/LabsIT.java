package dsim.scenarios.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.algorithms.bitcoin.protocol.peer.MainBlocks;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The assignments mark edited copies of their reference solutions. A defect costs the points of its duties, and
/// another wording none.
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

    /// Hands in the reference solution with some texts replaced, each by the one after it.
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
        handIn("quiet", "4 open 3 1", "\"BEGIN\")", "\"BEGIN\")[0]");
        handIn("frail", "4 2 0 1", "(OSError, EOFError)", "socket.timeout");
        handIn("patient", "4 2 3 0", "TIMEOUT = 1.5", "TIMEOUT = None");
        handIn("bytes", "4 0 3 1", "return pickle.loads(", "return (pickle.loads if message == 'HOWDY' else bytes)(");
        handIn(
                "forgetful",
                "4 2 0 0",
                "print(address, \"does not answer:\", error)",
                "sys.stdout = __import__('io').StringIO()");
        handIn("both", "4 2 3 1", "ask(address, \"BEGIN\")", "pickle.dumps(a := ask(address, 'BEGIN')), a");
        handIn("shouting", "4 2 3 1", "\"BEGIN\")", "\"BEGIN\")[1].upper()");
        handIn("reversed", "4 2 3 1", "\"HOWDY\"):", "\"HOWDY\")[::-1]:");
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
        handIn("backwards", "1 0 0 0 1 1 open", "cycle[::-1]", "cycle");
        handIn(
                "both",
                "1 3 2 1 1 1 open",
                "        for source, target in zip(cycle, cycle[1:]):",
                "        for source, target in [*zip(cycle, cycle[1:]), *zip(cycle[::-1], cycle[-2::-1])]:\n"
                        + "            amount = 100.0 if source == cycle[0] else amount");
        handIn("dollar", "1 3 2 0 1 1 1", "in zip(cycle, cycle[1:])", "in zip(cycle, cycle[1:] * ('USD' in cycle))");
        handIn("late", "1 3 2 1 0 1 1", "stamp >= quotes[market][0]", "True");
        handIn("expired", "1 3 2 1 1 0 1", "MAX_AGE = 1.5", "MAX_AGE = 60");
        handIn("eager", "1 3 2 1 1 1 0", "        return []", "        return [*min(rates), min(rates)[0]]");
        handIn("rounding", "1 3 2 1 1 1 0", "FEE = 1e-6", "FEE = 1e-12");
        handIn("greedy", "1 3 2 0 1 1 1", "FEE = 1e-6", "FEE = 1e-3");
        handIn("buffer", "1 3 0 1 1 1 1", "recv(4096)", "recv(1024)");
        handIn("lenient", "1 3 2 1 1 0 1", "MAX_AGE = 1.5", "MAX_AGE = 1.95");
        handIn("strict", "1 3 2 1 1 open 1", "MAX_AGE = 1.5", "MAX_AGE = 0.5");
        handIn("unordered", "1 3 2 1 0 1 1", "stamp >= quotes[market][0]", "time.time() - stamp < 1");
        String store = "quotes[market] = stamp, price";
        handIn("rewinding", "1 3 2 1 0 1 1", store, store + "\n            quotes[market] = stamp, quotes[market][1]");
        handIn("skipping", "1 3 2 1 open 1 1", store, store + "\n            else: break");
        handIn("losing", "1 0 0 0 1 1 1", "{target}\")", "{cycle[-2 - cycle.index(source)]}\")");
        handIn("inflated", "1 open open open open open open", "{amount:.4f}", "{amount * 1.5:.4f}");
        handIn("commas", "1 3 2 1 1 1 1", "{target}\")", "{target}\".replace('.', ','))");
        handIn(
                "from",
                "1 3 2 1 1 1 1",
                "exchange {source} for {amount:.4f} {target}",
                "{amount:.2f} {target} from {source}");
        handIn(
                "alike",
                "1 3 2 1 1 1 1",
                "print(\"quote\", *market, price)",
                "print(f'exchange {market[0]} for {100 * price:.4f} {market[1]}')");
        handIn("cents", "1 open open open open open open", "{amount:.4f}", "{amount * 100:.0f} cents of");
        handIn("endian", "0 open open open open open open", "\">H\"", "\"<H\"");
        handIn("layout", "1 open open open open open open", "record[:3].decode()", "record[8:11].decode()");

        assertEquals(expected, marks("subscribes", "cycle-3", "cycle-4", "no-dollar", "late", "expired", "no-false"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gcd", "forex"})
    void marksWithTheFolderOfAnEarlierRelease(String example) throws IOException {
        Path folder = Path.of("src/test/resources/releases/0.5.0/assignment-" + example)
                .toAbsolutePath();

        Shell.in(lab.directory())
                .run("grade", folder + "/lab.yaml", folder + "/reference", "--seeds", "1", "--csv", "m.csv")
                .assertSays(0);

        assertEquals(
                ImmutableMap.of("reference", "10"), new Marks(lab.directory().resolve("m.csv")).columns("points"));
    }

    @Test
    void marksBitcoinClients() throws IOException {
        assumeTrue(MainBlocks.found().reach(MainBlocks.HEIGHT), "needs the blocks of the main network");
        create("bitcoin", "lab5.py", "0 0 0");
        handIn("order", "2 5 3", "[::-1].hex()", ".hex().upper()");
        handIn("next", "2 0 3", "return hashes[height]", "return hashes[height + 1]");
        handIn("constant", "2 0 3", "int(sys.argv[3])", "2812");
        handIn("stale", "2 5 0", "header[:36] + hashes[0] + header[68:]", "header");
        handIn("root", "2 open open", "digest(left + right)", "digest(right + left)");
        handIn("whole", "2 0 3", "show(\"original\", block[:80],", "show(\"original\", block,");
        handIn("unchanged", "2 5 0", "last[:-12] + bytes(6) + last[-6:]", "last");
        handIn("groups", "2 5 3", "[::-1].hex()", "[::-1].hex(' ', 4)");
        handIn(
                "wrapped",
                "2 5 open",
                "digest(header[:36]",
                "(h := digest(header[:36]",
                "[68:])[::-1].hex()",
                "[68:])[::-1].hex())[:40] + '\\n' * (title == 'changed') + h[40:]");
        handIn("unreadable", "2 open open", "[::-1].hex()", "[::-1]");
        handIn(
                "talkative",
                "2 5 3",
                "    return hashes[height]",
                "    for i, h in enumerate(hashes): print(h.hex()[:32], 'block', i, h.hex()[32:])\n    return hashes[height]");
        handIn("assigned", "2 5 3", "int(sys.argv[3])", "int(sys.argv[3]) * (sys.argv[3] == '546')");
        handIn("wide", "2 5 3");
        handIn("own", "2 open 3", "int(sys.argv[3])", "1291");
        handIn("listed", "2 5 3", "int(sys.argv[3])", "1291");
        lab.write(
                "lab/class.csv",
                Files.readString(lab.directory().resolve("lab/class.csv")) + "listed,1291.0\nassigned,546\nwide,１７０\n");

        assertEquals(expected, marks("handshake", "fetches", "tampers"));
        Map<String, String> remarks = new Marks(lab.directory().resolve("m.csv")).columns("unverified");
        assertEquals(
                Set.of("own", "listed"),
                Maps.filterValues(remarks, remark -> !remark.isEmpty()).keySet());
    }
}
