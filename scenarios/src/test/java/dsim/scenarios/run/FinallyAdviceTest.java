package dsim.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// A plain `finally` fails a correct Bully if the clock stops during an election. The answer names the remedy.
class FinallyAdviceTest {

    private static final String ADVISED = "{finally: leader-agreed, within: 10s}";

    @TempDir
    private Path directory;

    private Commands write(String rest) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), "nodes: {p: {run: bully, count: 6}}\n" + rest);
        return new Commands(directory);
    }

    @Test
    void makesTheRunPass() throws IOException {
        String lossy = """
                stop: {at: 40s}
                network: {latency: 5ms..60ms, loss: 2%}
                faults: [{at: 8s, crash: leader}]
                """;

        write(lossy + "expect: [{finally: leader-agreed}]")
                .run("run s.yaml --seed 2 --brief")
                .assertSays(ExitCode.FAILED, ADVISED);

        write(lossy + "expect: [" + ADVISED + "]").run("run s.yaml --seed 2").assertSays(ExitCode.OK);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "40s | {at: 39.9s, crash: leader}                       | {finally: leader-agreed}             | true",
                "10s | {at: 9.9s, crash: leader}                        | {finally: leader-agreed}             | false",
                "40s | {at: 8s, partition: [[p1, p2], [p3, p4, p5, p6]]} | {finally: leader-agreed}             | false",
                "40s | {at: 39.9s, crash: leader}                       | {finally: leader-agreed, within: 1ms} | false"
            })
    void isGivenOnlyIfALongRunEndsSoonAfterAChange(String end, String fault, String check, boolean isGiven)
            throws IOException {
        JsonNode report = write("stop: {at: " + end + "}\nfaults: [" + fault + "]\nexpect: [" + check + "]")
                .json("run s.yaml");

        assertThat(report.path("verdict").asString()).isEqualTo("fail");
        assertThat(report.path("answer").toString().contains(ADVISED))
                .as(report.path("answer").toString())
                .isEqualTo(isGiven);
    }
}
