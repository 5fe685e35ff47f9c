package dsim.scenarios.run.trail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The report of a program that has not passed shows the exception, the line or the exit that is to blame.
class NamedCausesIT {

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void assumePython() {
        PythonLab.assumePython();
    }

    private PythonLab lab() {
        return new PythonLab(directory);
    }

    private JsonNode run() {
        return new ObjectMapper().readTree(lab().dsim("run s.yaml --json").out());
    }

    private List<String> trail() {
        return run().required("story").findValuesAsString("event");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {finally: {prints: total}} | KeyError(1)       | KeyError
        {always: agreement}        | KeyError(1)       | KeyError
        {finally: {prints: total}} | BrokenPipeError() | ConnectionResetError
        {finally: {prints: up}}    | KeyError(1)       | ''
        """)
    @Tag("proof")
    void namesAnAllowedExceptionUnlessTheRunPasses(String check, String second, String named) throws IOException {
        Files.createDirectories(directory.resolve("class/ada"));
        String program = """
            import threading
            def die(error): raise error
            threading.Timer(1, die, [ConnectionResetError()]).start()
            threading.Timer(2, die, [%s]).start()
            print('up')
            time.sleep(9)
            """.formatted(second);
        lab().write("p.py", program);
        lab().write("class/ada/p.py", program);
        lab().write("s.yaml", """
            stop: {at: 3s}
            nodes: {p: {python: p.py, count: 2, exceptions: allowed, watch: [{line: '(up)', show: $1}, {line: 'total (.*)', decide: $1}]}}
            expect: [%s]
            """.formatted(check));

        String grade = "grade s.yaml class --seeds 1..1 --jobs 1 ";
        List<String> answers = List.of(
                lab().dsim("run s.yaml --brief").out(),
                lab().dsim("hunt s.yaml --seeds 1..1 --jobs 1 --brief").out(),
                lab().dsim(grade + "--brief").out(),
                lab().dsim(grade + "--csv -").out());

        for (String answer : answers) {
            for (String exception : List.of("KeyError", "ConnectionResetError", "BrokenPipeError")) {
                assertEquals(exception.equals(named), answer.contains(exception), answer);
            }
        }
    }

    @Test
    @Tag("proof")
    void doesNotExcuseAClientWithoutARetryByTheAssumptionsOfItsServer() throws IOException {
        lab().write("c.py", """
            s = socket.socket(type=socket.SOCK_DGRAM)
            s.sendto(b'hi', ('server', 7000))
            print(s.recv(99).decode())
            """);
        lab().write("s.yaml", """
            stop: {at: 3s}
            nodes:
              server: {run: uppercase-server, port: 7000}
              c: {python: c.py, start: {at: 1s}}
            expect: [{finally: {prints: HI}}]
            """);

        Shell.Said hunt = lab().dsim("hunt s.yaml --loss 90% --seeds 1..3 --jobs 1 --no-variations --json");

        hunt.assertSays(1);
        assertEquals(
                0,
                new ObjectMapper()
                        .readTree(hunt.out())
                        .path("brokenAssumptions")
                        .size());
    }

    @Test
    void showsTheTimeThatAClockCheckQuotes() throws IOException {
        lab().write("server.py", """
            s = socket.socket(type=socket.SOCK_DGRAM)
            s.bind(('', 7000))
            while True: s.sendto(repr(time.time()).encode(), s.recvfrom(99)[1])
            """);
        lab().write("client.py", """
            s = socket.socket(type=socket.SOCK_DGRAM)
            s.sendto(b'?', ('server', 7000))
            s.recv(99)
            print('after: 00:00:07.250')
            time.sleep(9)
            """);
        lab().write("s.yaml", """
            stop: {at: 3s}
            nodes:
              server: {python: server.py}
              c: {python: client.py, start: {at: 1s}, clock: {offset: 20s}, watch: [{line: 'after: (.*)', clock: $1}]}
            expect: [{finally: clocks-within-bound}]
            """);

        assertTrue(trail().toString().contains("00:00:07.250"));
    }

    @Test
    void showsTheSuccessorThatARingCheckQuotes() throws IOException {
        lab().write("p.py", "print('id', sys.argv[1])\ntime.sleep(1)\nprint('next', 77)\ntime.sleep(9)\n");
        lab().write("s.yaml", """
            stop: {at: 3s}
            nodes:
              a: {python: p.py 1, watch: [{line: 'id (.*)', id: $1}, {line: 'next (.*)', successor: $1}]}
              b: {python: p.py 2, watch: [{line: 'id (.*)', id: $1}, {line: 'next (.*)', successor: $1}]}
            expect: [{finally: successors-right}]
            """);

        assertTrue(trail().toString().contains("next 77"));
    }

    @Test
    void showsHowTheProgramThatACheckerNamesHasEnded() throws IOException {
        lab().write("p.py", """
            import pickle
            with socket.create_connection(('m', 7000)) as member:
                member.sendall(pickle.dumps('BEGIN'))
                member.recv(999)
            """);
        lab().write("m.py", """
            server = socket.create_server(('', 7000))
            while True:
                client = server.accept()[0]
                client.sendall(client.recv(999))
            """);
        lab().write("check.py", "def check(run):\n    run.fail('p2 does not greet', 3.0, ['p2'])\n");
        lab().write("s.yaml", """
            stop: {at: 5s}
            nodes:
              m: {python: m.py}
              p: {python: p.py, count: 2, start: {at: 1s, every: 2s}, exceptions: allowed}
            faults: [{at: 2s, crash: m}]
            expect: [{finally: {checker: check.py}}]
            """);

        String trail = trail().toString();

        assertTrue(trail.matches(".*refused.*p\\.py.*status 1.*"), trail);
        assertFalse(trail.contains("p1"), trail);
    }
}
