package dsim.algorithms.clocks.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
import dsim.algorithms.clocks.protocol.Adjustment;
import dsim.algorithms.clocks.protocol.ClockOrigin;
import dsim.algorithms.clocks.protocol.CristianClient;
import dsim.algorithms.clocks.protocol.CristianConfig;
import dsim.algorithms.clocks.wire.CristianMessage.NoTime;
import dsim.algorithms.clocks.wire.CristianMessage.TimeReply;
import dsim.algorithms.clocks.wire.CristianMessage.TimeRequest;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.MalformedMessageException;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The packets follow RFC 4330, section 4. The dates come from RFC 5905, figure 4.
class NtpTest {

    private static final String ORIGIN = "0000000000000007";
    private static final String IN_1970 = "83aa7e8000000000";
    private static final Address SERVER = Address.of("server", 123);

    private final Codec<CristianMessage> codec = new Ntp().codec(SERVER);
    private final RecordingContext<CristianMessage, CristianClient.Timer> context =
            new RecordingContext<>(Address.of("client", 1));

    private CristianMessage read(String hex) throws MalformedMessageException {
        return codec.decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex)))
                .orElseThrow()
                .message();
    }

    private String written(CristianMessage message) {
        ByteSink out = new ByteSink();
        codec.encode(message, out);
        return HexFormat.of().formatHex(out.toByteArray());
    }

    private static String answer(String flagsAndStratum, String reference, String received, String sent) {
        return flagsAndStratum
                + "00".repeat(10)
                + HexFormat.of().formatHex(reference.getBytes(StandardCharsets.US_ASCII))
                + "00".repeat(8)
                + ORIGIN
                + received
                + sent;
    }

    @ParameterizedTest
    @CsvSource({
        "83aa7e8000000000, 83aa7e8080000000, 1970-01-01T00:00:00.250Z",
        "0000f68000000000, 0000f68000000000, 2036-02-08T00:00:00Z",
        "ffffffff00000000, 0000000300000000, 2036-02-07T06:28:17Z"
    })
    void takesTheMidpointOfBothTimesInEitherEra(String received, String sent, Instant time)
            throws MalformedMessageException {
        assertEquals(new TimeReply(7, time), read(answer("2402", "RATE", received, sent)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1969-01-01T00:00:00.000000001Z", "2036-02-07T06:28:16Z", "2103-12-31T23:59:59.999999999Z"})
    void losesNoNanosecond(Instant time) throws MalformedMessageException {
        assertEquals(new TimeReply(-1, time), read(written(new TimeReply(-1, time))));
    }

    @ParameterizedTest
    @CsvSource({
        "e402, LOCL, INIT",
        "2410, LOCL, INIT",
        "2400, STEP, INIT",
        "e400, RATE, RATE",
        "2400, DENY, DENY",
        "e400, RSTR, RSTR"
    })
    void takesNoTimeFromAnUnsynchronizedOrUnwillingServer(String head, String reference, NoTime.Reason reason)
            throws MalformedMessageException {
        assertEquals(new NoTime(7, reason), read(answer(head, reference, IN_1970, IN_1970)));
        assertEquals(new NoTime(7, reason), read(written(new NoTime(7, reason))));
    }

    @Test
    void takesNoTimeWithoutATransmitTime() throws MalformedMessageException {
        assertEquals(new NoTime(7, NoTime.Reason.INIT), read(answer("2402", "LOCL", IN_1970, "00".repeat(8))));
    }

    @Test
    void answersInTheVersionOfTheRequest() throws MalformedMessageException {
        assertEquals(new TimeRequest(7), read("1b" + "00".repeat(39) + ORIGIN));

        String answer = written(new TimeReply(7, Instant.EPOCH));

        assertEquals("1c", answer.substring(0, 2));
        assertEquals(ORIGIN + IN_1970 + IN_1970, answer.substring(48));
    }

    @ParameterizedTest
    @CsvSource({"23, 46", "21, 47", "25, 47", "26, 47", "03, 47", "2b, 47"})
    void refusesShortPacketsAndOtherModesAndVersions(String flags, int furtherBytes) {
        assertThrows(MalformedMessageException.class, () -> read(flags + "00".repeat(furtherBytes)));
    }

    private CristianClient startedClient(Address... pool) {
        CristianConfig config = new CristianConfig(
                SERVER,
                4,
                Optional.empty(),
                Duration.ZERO,
                0,
                Duration.ofSeconds(5),
                Optional.of(Duration.ofSeconds(15)),
                Adjustment.STEP,
                new TimeFormat(TimeFormat.Dialect.NTP, new Zone(ZoneOffset.UTC)),
                CristianConfig.Bug.NONE,
                true,
                Optional.of(ImmutableList.copyOf(pool)),
                true,
                ClockOrigin.SCENARIO);
        CristianClient client =
                new CristianClient(new GroupContext<>("client", config, ImmutableMap.of(), ImmutableMap.of()), context);
        client.onStart();
        return client;
    }

    private long sentAttempt() {
        return ((TimeRequest) context.take(Sent.class).getFirst().message()).attempt();
    }

    @Test
    void pausesBetweenRequestsWhoseNumbersCannotBeGuessed() {
        CristianClient client = startedClient();
        long first = sentAttempt();

        client.onMessage(SERVER, new TimeReply(first, Instant.EPOCH));

        assertEquals(List.of(), context.take(Sent.class));
        assertEquals(Duration.ofSeconds(2), context.timers().get(CristianClient.Timer.ASK));
        client.onTimer(context.runOut(CristianClient.Timer.ASK));
        assertNotEquals(first >> 32, sentAttempt() >> 32);
    }

    @Test
    void keepsWaitingAfterAnswersWithAnotherOrigin() {
        CristianClient client = startedClient();
        long other = sentAttempt() + 1;

        client.onMessage(SERVER, new TimeReply(other, Instant.EPOCH));
        client.onMessage(SERVER, new NoTime(other, NoTime.Reason.DENY));

        assertEquals(
                Set.of(CristianClient.Timer.SAMPLE, CristianClient.Timer.ANSWER_TIMEOUT),
                context.timers().keySet());
    }

    @ParameterizedTest
    @CsvSource({"INIT, true", "RATE, false", "DENY, false", "RSTR, false"})
    void stopsAskingOnlyAfterAKissOfDeath(NoTime.Reason reason, boolean asksAgain) {
        CristianClient client = startedClient();

        client.onMessage(SERVER, new NoTime(sentAttempt(), reason));

        assertEquals(List.of(), context.take(Sent.class));
        assertEquals(
                asksAgain
                        ? Set.of(CristianClient.Timer.SAMPLE, CristianClient.Timer.ASK)
                        : Set.of(CristianClient.Timer.SAMPLE),
                context.timers().keySet());
    }

    @Test
    void leavesARefusingMemberAloneUntilAllHaveRefused() {
        CristianClient client = startedClient(member(1), member(2));

        client.onMessage(member(1), new NoTime(sentAttempt(), NoTime.Reason.RATE));
        Sent second = afterThePause(client);
        Sent third = afterATimeout(client);
        client.onMessage(third.to(), new NoTime(((TimeRequest) third.message()).attempt(), NoTime.Reason.DENY));

        assertEquals(List.of(member(2), member(2)), List.of(second.to(), third.to()));
        assertEquals(Set.of(CristianClient.Timer.SAMPLE), context.timers().keySet());
    }

    @Test
    void synchronizesWithTheNextMemberAfterALateRefusal() {
        CristianClient client = startedClient(member(1), member(2));
        client.onMessage(member(1), new TimeReply(sentAttempt(), Instant.EPOCH));
        client.onTimer(context.runOut(CristianClient.Timer.ASK));
        client.onMessage(member(1), new NoTime(sentAttempt(), NoTime.Reason.RATE));

        client.onTimer(context.runOut(CristianClient.Timer.SYNCHRONIZE));

        assertEquals(member(2), context.take(Sent.class).getFirst().to());
    }

    private static Address member(int number) {
        return Address.of("member" + number, 123);
    }

    @Test
    void passesOverSilentAndUnsynchronizedMembersOfAPool() {
        CristianClient client = startedClient(member(1), member(2), member(3), member(4));
        assertEquals(member(1), context.take(Sent.class).getFirst().to());

        Sent second = afterATimeout(client);
        client.onMessage(second.to(), new NoTime(((TimeRequest) second.message()).attempt(), NoTime.Reason.INIT));
        Sent third = afterThePause(client);
        client.onMessage(third.to(), new TimeReply(((TimeRequest) third.message()).attempt(), Instant.EPOCH));
        Sent fourth = afterThePause(client);

        assertEquals(List.of(member(2), member(3), member(3)), List.of(second.to(), third.to(), fourth.to()));
    }

    @Test
    void asksEachMemberOfALargeSilentPoolOnce() {
        CristianClient client = startedClient(member(1), member(2), member(3), member(4), member(5));
        context.take();

        for (int number = 2; number <= 5; number++) {
            assertEquals(member(number), afterATimeout(client).to());
        }
        client.onTimer(context.runOut(CristianClient.Timer.ANSWER_TIMEOUT));

        assertEquals(
                Set.of(CristianClient.Timer.SAMPLE, CristianClient.Timer.SYNCHRONIZE),
                context.timers().keySet());
    }

    private Sent afterATimeout(CristianClient client) {
        client.onTimer(context.runOut(CristianClient.Timer.ANSWER_TIMEOUT));
        return context.take(Sent.class).getFirst();
    }

    private Sent afterThePause(CristianClient client) {
        client.onTimer(context.runOut(CristianClient.Timer.ASK));
        return context.take(Sent.class).getFirst();
    }
}
