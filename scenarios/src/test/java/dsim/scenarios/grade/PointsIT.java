package dsim.scenarios.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A duty gives its points if it passes with every seed. Open points and what only a variation shows are counted apart.
@Tag("proof")
class PointsIT {

    private PythonLab lab;
    private Marks marks;

    @BeforeEach
    void createLab(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        marks = new Marks(directory.resolve("m.csv"));
    }

    @Test
    void addsThePointsOfChecksAndDutiesAlsoFromTheJournal() throws IOException {
        lab.write("s.yaml", """
            stop: {at: 60s}
            nodes: {p: {python: a.py}}
            expect:
              - finally: {checker: c.py, cells: {word: yes}}
              - {finally: {prints: ready}, points: 0.5}
            """);
        lab.write("c.py", """
            def check(run):
                words = [line.text for line in run.lines]
                if 'foreign' in words: run.leave_open('another language')
                for line in run.lines:
                    with run.duty('polite', 2):
                        if line.text == 'no': run.fail('it says no', line.time, 'p')
                with run.duty('agrees', 3):
                    if 'maybe' in words: run.leave_open('undecided')
                    assert run.cells['word'] in words
            """);
        lab.write("all/ann/a.py", "print('ready\\nyes')");
        lab.write("all/bob/a.py", "time.sleep(1); print('no\\nmaybe'); time.sleep(50); print('later')");
        lab.write("all/cid/a.py", "print('ready\\nforeign')");
        lab.write("all/dan/notes.txt", "");
        lab.write("all/eve/a.py", "print('ready\\noui')");
        lab.write("class.csv", "folder,word\neve,oui\n");
        String grade = "grade s.yaml all --seeds 1..2 --class class.csv --csv m.csv";
        ImmutableMap<String, String> expected = ImmutableMap.of(
                "ann", "passed 5.5 0 5.5 2 3 0.5 ",
                "bob", "failed 0 3 5.5 0 open 0 polite; finally prints 'ready'",
                "cid", "open 0.5 5 5.5 open open 0.5 ",
                "dan", "failed 0 0 5.5 0 0 0 ",
                "eve", "passed 5.5 0 5.5 2 3 0.5 ");

        for (String further : new String[] {"", " --html m.html"}) {
            lab.dsim(grade + further).assertSays(1);
            assertEquals(
                    expected,
                    marks.columns(
                            "result",
                            "points",
                            "open points",
                            "possible points",
                            "polite",
                            "agrees",
                            "finally prints 'ready'",
                            "checks"));
        }
        String page = Files.readString(lab.directory().resolve("m-bob.html"));
        int trail = page.indexOf("Trail of the failure");
        String events = page.substring(trail, page.indexOf("</table>", trail));
        assertTrue(events.contains("maybe") && !events.contains("later"), events);
        assertTrue(Files.readString(lab.directory().resolve("m-bob.yaml")).contains("60s"));
    }

    @Test
    void keepsThePointsOfWhatOnlyAVariationFails() throws IOException {
        lab.write("s.yaml", """
            stop: {at: 2s}
            nodes: {desk: {python: desk.py}, p: {python: ask.py, start: {at: 1s}}}
            expect: [{finally: {prints: ready}, points: 2}]
            """);
        lab.write(
                "ann/desk.py", "print('ready' * (socket.create_server(('', 7500)).accept()[0].recv(9) == b'TICKET'))");
        lab.write("ann/ask.py", "socket.create_connection(('localhost', 7500)).sendall(b'TICKET')");

        lab.dsim("grade s.yaml ann --seeds 1..4 --csv m.csv --html m.html").assertSays(5);

        assertEquals(
                ImmutableMap.of("ann", "open 2 0 finally prints 'ready' (needs TCP writes that merge or split)"),
                marks.columns("result", "points", "open points", "with a variation"));
        lab.dsim("run m-ann.yaml").assertSays(1);
    }

    @Test
    void doesNotBlameThreadsInAProgramThatHasNone() throws IOException {
        lab.write("s.yaml", "stop: {at: 9s}\nnodes: {p: {python: a.py}}\nexpect: [{finally: {never-prints: slow}}]");
        lab.write("ann/a.py", """
            import select
            listener = socket.create_server(('', 0))
            for _ in range(20):
                select.select([listener], [], [], 0.1)
                began = time.time()
                abs(began)
                if time.time() - began > 0.001: print('slow')
            print('done')
            """);

        Shell.Said said = lab.dsim("grade s.yaml ann --seeds 1..6");

        said.assertSays(1, "needs pauses");
        assertFalse(said.out().contains("thread"), said.out());
    }

    @Test
    void givesACheckerTheBytesOfProgramsAndActorsAndItsUsersVariables() throws IOException {
        lab.write("a.py", """
            s = socket.create_connection(('localhost', 23600))
            s.sendall(pickle.dumps('JOIN', 2))
            print(s.recv(99).hex())
            """);
        lab.write("c.py", """
            def check(run):
                request, answer = run.messages
                sent, arrived, sender, receiver, kind, content = request
                assert request.data == pickle.dumps('JOIN', 2) and answer.data.hex() == run.lines[0].text
                assert run.commands == {'p': 'a.py 1'} and len(os.environ) >= int(run.cells['variables'])
            """);

        lab.run("nodes: {gcd: {run: gcd}, p: {python: 'a.py {n}'}}\n"
                        + "expect: [{finally: {checker: c.py, cells: {variables: "
                        + System.getenv().size() + "}}}]")
                .assertSays(0);
    }

    @Test
    void givesThePortOfTheListenerSinceEdition4() throws IOException {
        lab.write("server.py", """
            with socket.socket() as probe: probe.bind(('localhost', 0))
            socket.create_server(('localhost', 0)).accept()
            """);
        lab.write("client.py", "socket.create_connection(('localhost', int(sys.argv[1])))");
        String nodes = "nodes: {s: {python: server.py}, c: {python: 'client.py {port:s}', start: {at: 1s}}}";

        lab.run(nodes).assertSays(0);
        lab.run(nodes.replace("start:", "edition: 3, start:")).assertSays(1, "ConnectionRefusedError");
    }
}
