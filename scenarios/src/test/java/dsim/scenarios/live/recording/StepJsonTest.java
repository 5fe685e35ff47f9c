package dsim.scenarios.live.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.reports.print.JsonPrinter;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recordings keep their format, so that those of earlier builds replay. */
class StepJsonTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'input': 'start'",
                "'input': 'accepted','connection': 1,'peer': '127.0.0.1:9000'",
                "'input': 'bytes','connection': 1,'hex': '00ff'",
                "'input': 'message','connection': 1,'hex': '00ff'",
                "'input': 'dropped','connection': 1,'what': 'a frame','size': 3,'why': 'QUEUE_FULL'",
                "'input': 'stored','hex': '00ff'",
                "'input': 'ended','connection': 1,'why': 'CLOSED'",
                "'input': 'ended','connection': 1,'why': 'REFUSED','cause': 'NOT_SENT','detail': 'Permission denied'",
                "'input': 'packet','peer': '127.0.0.1:9000','hex': '00ff'",
                "'input': 'unsent','peer': '127.0.0.1:9000','why': 'NO_SUCH_NODE'",
                "'input': 'timer','number': 7"
            })
    void writesWhatItReads(String input) throws BrokenRecordException {
        String line = ("{'node': 'p1','at': 5," + input + ",'does': []}").replace('\'', '"');

        Map<?, ?> object = JsonReader.object(line);

        assertEquals(line, JsonPrinter.line(StepJson.of(StepJson.read(object), StepJson.cause(object))));
    }
}
