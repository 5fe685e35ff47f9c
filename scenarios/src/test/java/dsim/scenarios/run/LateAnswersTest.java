package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class LateAnswersTest {

    private static final Pattern PATH = Pattern.compile("nodes\\.\\w+\\.params\\.[a-z]+-within");

    @TempDir
    private Path directory;

    private String answer(String arguments) {
        return JsonMapper.shared()
                .readTree(Shell.in(directory)
                        .run(("run --json " + arguments).split(" "))
                        .out())
                .required("answer")
                .toString();
    }

    /// An answer takes two latencies over UDP, and four on a new TCP connection.
    @ParameterizedTest
    @CsvSource({
        "uppercase-datagram-lost --latency 2499ms, ''",
        "uppercase-datagram-lost --latency 2501ms, nodes.lucky.params.answer-within",
        "uppercase-datagram-lost --latency 6s --crash server@1s, ''",
        "uppercase-datagram-lost --latency 6s --loss 100%, ''",
        "gcd-greetings --latency 374ms, ''",
        "gcd-greetings --latency 376ms, nodes.client.params.answer-within",
        "gcd-greetings --latency 1251ms, nodes.client.params.gcd-within",
        "gcd-greetings --partition m1@0s, ''",
        "ring-process-five-starts --latency 249ms, ''",
        "ring-process-five-starts --latency 251ms, nodes.p.params.answer-within",
        "cristian-lab --latency 4999ms --until 30s, ''",
        "cristian-lab --latency 6s --until 30s, nodes.phone.params.answer-within",
        "gossip-lab --latency 3s --until 15s, nodes.peer.params.answer-within"
    })
    @Tag("proof")
    void namesATimeoutOnlyIfItIsShorterThanTheRoundTrip(String arguments, String path) {
        assertEquals(
                path,
                PATH.matcher(answer(arguments))
                        .results()
                        .map(MatchResult::group)
                        .findFirst()
                        .orElse(""));
    }

    @Tag("proof")
    @Test
    void namesTheTimeoutOfBitcoinsHeaders() {
        assertTrue(answer("bitcoin-lab --latency 2s").contains("nodes.client.params.headers-within"));
    }

    @Test
    void aPeriodIsNoTimeout() {
        String answer = answer("gossip-lab --latency 1s --until 60s");

        assertFalse(answer.contains("timeout"), answer);
    }
}
