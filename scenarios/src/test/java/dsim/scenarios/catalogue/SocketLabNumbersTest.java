package dsim.scenarios.catalogue;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The numbers of the labs on first sockets and on the GCD client, each worked out from the protocol.
class SocketLabNumbersTest {

    @TempDir
    private Path directory;

    /// A datagram takes 30 ms each way, and the server works for 7 ms. TCP's handshake adds a round trip.
    @ParameterizedTest
    @CsvSource({"udp, UDP, 67", "tcp, TCP, 127"})
    void anAnswerTakesItsRoundTrips(String transport, String name, int millis) {
        WorkedExample.of(
                        directory,
                        "uppercase-datagram-lost",
                        "network.latency=30ms",
                        "faults=[]",
                        "nodes.unlucky=",
                        "nodes.server.params.service-time=7ms",
                        "nodes.server.params.transport=" + transport,
                        "nodes.lucky.params.transport=" + transport,
                        "nodes.lucky.params.text=a Z-9 z")
                .hasVerdict("pass")
                .has("/metrics/messages.sent", 2)
                .prints(name + ", lucky has its answer after " + millis + " ms: \"A Z-9 Z\"");
    }

    /// The texts arrive at 510 and 530 ms, and take 100 ms each. So the second answer arrives at 720 ms.
    @Test
    void theSecondClientWaitsForTheFirst() {
        WorkedExample.of(
                        directory,
                        "uppercase-datagram-lost",
                        "faults=[]",
                        "nodes.server.params.service-time=100ms",
                        "nodes.lucky.start.at=520ms")
                .has("/metrics/requests.done", 2)
                .prints("120 ms: \"FIRST\"", "200 ms: \"SECOND\"");
    }

    @Test
    void aLostDatagramIsNotRepeated() {
        WorkedExample.of(directory, "uppercase-datagram-lost", "nodes.unlucky.params.answer-within=3s")
                .has("/metrics/messages.sent", 3)
                .has("/metrics/messages.dropped", 1)
                .has("/metrics/requests.done", 1)
                .has("/metrics/requests.unanswered", 1)
                .prints("unlucky gives up after 3 s", "3000 ms", "20 ms: \"SECOND\"");
    }

    /// The list takes two round trips of 20 ms. All five greetings then share one timeout of 1.5 s.
    @Test
    void theClientWaitsOnceForAllSilentMembers() {
        WorkedExample.of(directory, "gcd-greetings", "network.latency=10ms")
                .hasVerdict("pass")
                .sends(Map.of("Hello", 5, "Greeting", 3))
                .has("/metrics/messages.sent", 2 + 5 + 3)
                .has("/metrics/messages.dropped", 2) // the greeting of the dead member, and the late answer
                .has("/metrics/greetings.failed", 3)
                .prints(
                        "lists 5 members",
                        "gets 2 answers",
                        "finishes 1.54 s",
                        "dead refused",
                        "m1 ('OK', \"Happy to meet you, ('client', ",
                        "late no answer within 1500 ms",
                        "silent no answer within 1500 ms");
    }

    /// The list and a greeting take 40 ms each, and the slowest member waits for 1.2 s.
    @Test
    void theClientFinishesWithItsLastAnswer() {
        WorkedExample.of(
                        directory,
                        "gcd-greetings",
                        "network.latency=10ms",
                        "nodes.late.params.answers-after=1.2s",
                        "nodes.silent.params.answers-after=0s",
                        "nodes.client.count=2")
                .hasVerdict("pass")
                .has("/metrics/greetings.failed", 2)
                .prints("gets 4 answers", "finishes 1.28 s", "2 clients get 8 answers");
    }
}
