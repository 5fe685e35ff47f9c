package dsim.scenarios.program.python;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.program.ProgramLab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The errors of children of `multiprocessing`. [PythonOracleIT] compares what the children inherit with Linux.
class StartMethodsIT {

    @TempDir
    private Path directory;

    private List<String> run(String program, String keys) throws IOException {
        return new ProgramLab(directory)
                .with("a.py", "import multiprocessing, sys, time\n" + program)
                .run("nodes: {a: {python: a.py " + keys + "}}")
                .lines();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        fork                   | 7
        spawn                  | NameError: name 'port' is not defined
        forkserver             | NameError: name 'port' is not defined
        spawn, edition: 8      | 7
        forkserver, edition: 8 | 7
        """)
    void onlyAForkedChildSeesWhatTheMainBlockHasDefined(String keys, String line) throws IOException {
        List<String> lines = run("""
                def work(): print(port)
                if __name__ == '__main__':
                    port = 7
                    multiprocessing.get_context(sys.argv[1]).Process(target=work).start()
                """, keys);

        assertEquals(List.of(line), lines);
    }

    /// The rows without an edition are what CPython prints.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        return             | False
        exit               | True
        return, edition: 8 | True
        """)
    void aScriptLosesItsFileWhenItReturns(String keys, String line) throws IOException {
        List<String> lines = run("""
                import threading
                threading.Timer(1, lambda: print('__file__' in globals())).start()
                if sys.argv[1] == 'exit': sys.exit()
                """, keys);

        assertEquals(List.of(line), lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"spawn", "forkserver"})
    void aMainModuleWithoutAGuardFailsInItsChild(String method) throws IOException {
        List<String> lines = run("""
                child = multiprocessing.get_context(sys.argv[1]).Process(target=print)
                child.start()
                child.join()
                print(child.exitcode)
                """, method);

        assertEquals(
                List.of("RuntimeError", "1"),
                lines.stream().map(line -> line.replaceAll("(?s):.*", "")).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"spawn", "forkserver"})
    void aBusyLoopInTheImportedMainModuleLetsTimePass(String method) throws IOException {
        List<String> lines = run("""
                def spin():
                    while True: pass
                if __name__ == '__main__':
                    multiprocessing.get_context(sys.argv[1]).Process(target=spin, daemon=True).start()
                    time.sleep(0.1)
                    print('awake')
                """, method);

        assertEquals(List.of("awake"), lines);
    }
}
