package dsim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.codec.Deadlines;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import dsim.random.Seed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostNamesWarningIT {

    record Hello() {}

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, 127.0.0.1, false, 0",
        "127.0.0.1, 127.0.0.1, true, 0",
        "localhost, 127.0.0.1, false, 1",
        "127.0.0.1, localhost, false, 1",
        "127.0.0.1, localhost, true, 1",
        "localhost, localhost, false, 1"
    })
    void warnOnceOfANameThatNoActorWillSee(String listen, String receiver, boolean isStream, int expected)
            throws EndpointException {
        List<LogRecord> warnings = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(LiveHost.class.getName());
        logger.setFilter(warning -> !warnings.add(warning));
        Transport<Hello> transport =
                isStream ? RecordTransport.stream(Hello.class) : RecordTransport.datagram(Hello.class);

        try (LiveHost host = LiveHost.open(Seed.of(1))) {
            int port = host.listen("a", Address.of(listen, 0), transport, Deadlines.DEFAULT)
                    .port();
            ActorFactory<Hello, Hello> greeter = context -> {
                context.send(Address.of(receiver, port), new Hello());
                return (_, _) -> host.stop();
            };
            host.assign("a", greeter, Duration.ZERO);
            host.run(Optional.of(Duration.ofMinutes(5)));
        } finally {
            logger.setFilter(null);
        }

        assertEquals(expected, warnings.size());
    }
}
