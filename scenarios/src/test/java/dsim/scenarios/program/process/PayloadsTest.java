package dsim.scenarios.program.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayloadsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ELECTION 3                                  | ELECTION
            3:ok                                        | ok
            {"from": "p1", "msg_type": "vote"}          | vote
            ["JOIN", 4]                                 | JOIN
            2000-01-01T00:00:01.5                       | Data
            deadbeef0123:Gossip#4                       | Gossip
            POST /raft/request-vote/3?to=/me HTTP/1.1   | request_vote
            POST /message HTTP/1.1 {"type": "PING"}     | PING
            GET / HTTP/1.1                              | GET
            HTTP/1.1 200 OK {"status": "ok"}            | HTTP
            <methodCall><methodName>elect</methodName>  | elect
            """)
    void nameTexts(String text, String type) {
        assertEquals(
                type, Payloads.of(text.getBytes(StandardCharsets.UTF_8), false).type());
    }

    /// Written by Python's `pickle` and `struct`.
    @ParameterizedTest
    @CsvSource({
        "80049510000000000000008c08454c454354494f4e947d9486942e, ELECTION",
        "800258020000004f4b71002e, OK",
        "80049518000000000000008c085f5f6d61696e5f5f948c04566f74659493942981942e, Vote",
        "0000001180049506000000000000008c024f4b942e, OK",
        "0000000450494e47, PING",
        "3ff8000000000000, Data"
    })
    void nameBytes(String hex, String type) {
        assertEquals(type, Payloads.of(HexFormat.of().parseHex(hex), false).type());
    }

    @Test
    void giveAnyBytesANameThatFaultsCanUse() {
        Random random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            byte[] bytes = new byte[random.nextInt(40)];
            random.nextBytes(bytes);
            byte[] message = i % 2 == 0 ? bytes : Bytes.concat(HexFormat.of().parseHex("800495"), bytes);
            assertTrue(
                    Payloads.of(message, true).type().matches("\\w+"),
                    HexFormat.of().formatHex(message));
        }
    }
}
