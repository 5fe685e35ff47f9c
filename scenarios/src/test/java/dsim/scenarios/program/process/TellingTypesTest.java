package dsim.scenarios.program.process;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Strings;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The types of pickled objects, as CPython writes them, and of HTTP requests.
class TellingTypesTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
        offer, 8004954f000000000000008c085f5f6d61696e5f5f948c074d6573736167659493942981947d94288c0673656e646572948c05616c696365948c04737465709468008c04537465709493948c056f66666572948594529475622e
        offer, 8002635f5f6d61696e5f5f0a4d6573736167650a7100298171017d71025804000000737465707103635f5f6d61696e5f5f0a537465700a710458050000006f66666572710585710652710773622e
        Code_3, 8004951f000000000000008c085f5f6d61696e5f5f948c04436f64659493944b03859452944b0586942e
        Prepare, 80049537000000000000008c085f5f6d61696e5f5f948c07507265706172659493942981947d94288c0662616c6c6f74944b048c0576616c7565948c01789475622e
        vote, 80059556000000000000008c085f5f6d61696e5f5f948c07507265706172659493942981947d94288c026174948c086461746574696d65948c0464617465949394430407d0010194859452948c086d73675f74797065948c04766f74659475622e
        GRANT, 8004953e000000000000008c085f5f6d61696e5f5f948c074d6573736167659493942981947d94288c0673656e646572948c03626f62948c0477686174948c054752414e549475622e
        ELECTION, 8004954a000000000000008c08454c454354494f4e948c085f5f6d61696e5f5f948c074d6573736167659493942981947d948c04737465709468018c04537465709493948c056f666665729485945294736286942e
        ping, 8004953d000000000000008c085f5f6d61696e5f5f948c074d6573736167659493942981947d94288c0673656e646572948c03626f62948c0477686174948c0470696e679475622e
        """)
    void namesAnObjectByWhatTellsItApart(String type, String hex) {
        byte[] pickle = HexFormat.of().parseHex(hex);

        assertEquals(Optional.of(type), Payloads.typeOfObjects(pickle));
        assertEquals(
                Optional.of(type),
                PickledObjects.typeOf(
                        PickledMessage.of(pickle).orElseThrow().values().getFirst()));
        for (int at = 0; at < pickle.length; at++) {
            byte[] cut = Arrays.copyOf(pickle, at);
            byte[] changed = pickle.clone();
            changed[at] = (byte) ~changed[at];
            assertDoesNotThrow(() -> Payloads.typeOfObjects(cut));
            assertDoesNotThrow(() -> Payloads.typeOfObjects(changed));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        vote      | POST /api/vote/3 |
        GET_value | GET /value?key=a |
        PUT_value | PUT /value       | 7
        commit    | GET /do?op=commit |
        prepare   | POST /message    | {"phase": "prepare"}
        ACCEPT    | POST /           | {"what": "ACCEPT"}
        GET       | GET /            |
        """)
    void namesARequestByBodyPathAndMethod(String type, String request, @Nullable String body) {
        String text = request + " HTTP/1.1\r\nContent-Type: application/json\r\n\r\n" + Strings.nullToEmpty(body);

        assertEquals(Optional.of(type), TypeByValue.ofHttpRequest(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PUT_weather.json | PUT /weather.json         | {"type": "rain", "zone": "CET"}
        GET_weather.json | GET /api/weather.json?a=1 |
        POST_log.txt     | POST /log.txt             | SOME words
        PUT              | PUT /part7.bin            | {"zone": "CET"}
                         | POST /rpc.php             | {"type": "vote"}
                         | GET /do.cgi?op=commit     |
                         | PUT /value                | 7
        """)
    void namesADocumentByMethodAndPath(@Nullable String type, String request, @Nullable String body) {
        String text = request + " HTTP/1.1\r\n\r\n" + Strings.nullToEmpty(body);

        assertEquals(Optional.ofNullable(type), TypeByValue.ofHttpResource(text));
    }
}
