package dsim.scenarios.program.process;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.program.ProgramLab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A fault with `when` falls between a printed line and the next statement.
@Tag("proof")
class FaultsAtLinesIT {

    private final ProgramLab lab;

    FaultsAtLinesIT(@TempDir Path directory) {
        lab = new ProgramLab(directory);
    }

    private ProgramLab.Ran run(String program, String faults) throws IOException {
        lab.with("voter.py", """
                import os, sys, time
                if sys.argv[1:] and os.fork():
                    time.sleep(99)
                print("found", os.path.exists("vote"))
                print("voted")
                open("vote", "wb").close()
                print("stored")
                print("clock", int(time.time()) % 60)
                time.sleep(99)
                """);
        lab.with("Voter.java", """
                public class Voter {
                    public static void main(String[] args) throws Exception {
                        var vote = new java.io.File("vote");
                        System.out.println(vote.exists() ? "found True" : "found False");
                        System.out.println("voted");
                        vote.createNewFile();
                        System.out.println("stored");
                        System.out.println("clock " + System.currentTimeMillis() / 1000 % 60);
                        Thread.sleep(99_000);
                    }
                }
                """);
        return lab.run("nodes: {a: {" + program + "}}\nfaults: [" + faults + "]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"python: voter.py", "python: voter.py forked", "java: Voter.java"})
    void crashPreventsTheWrite(String program) throws IOException {
        assertThat(run(program, "{when: {prints: voted}, for: 1s, crash: trigger}")
                        .lines())
                .containsExactly("found False", "voted", "found False", "voted", "stored", "clock 1");
        assertThat(run(program, "{when: {prints: stored}, for: 1s, crash: a}").lines())
                .contains("found True");
    }

    @ParameterizedTest
    @ValueSource(strings = {"python: voter.py", "python: voter.py forked", "java: Voter.java"})
    void pauseDelaysTheNextStatement(String program) throws IOException {
        ProgramLab.Ran ran = run(
                program,
                "{when: {prints: voted}, for: 2s, pause: a}, {when: {prints: stored}, for: 3s, pause: trigger}");

        assertThat(ran.seconds()).containsExactly(0.0, 0.0, 2.0, 5.0);
        assertThat(ran.lines()).endsWith("clock 5");
        assertThat(run(program, "{when: {prints: voted}, pause: a}").lines()).endsWith("voted");
    }

    @Test
    void earlierEditionFinishesTheStep() throws IOException {
        assertThat(run("python: voter.py, edition: 5", "{when: {prints: voted}, for: 1s, crash: a}")
                        .lines())
                .contains("found True");
    }
}
