package dsim.algorithms.uppercase;

import static dsim.fault.FaultKind.CLOCK;
import static dsim.fault.FaultKind.DUPLICATE;
import static dsim.fault.FaultKind.PAUSE;
import static dsim.fault.FaultKind.REORDER;
import static dsim.fault.FaultKind.SLOW;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithm.Param;
import dsim.algorithm.Sentences;
import dsim.algorithm.Tolerance;
import dsim.algorithms.uppercase.UppercaseObservation.Answered;
import dsim.algorithms.uppercase.UppercaseObservation.Asked;
import dsim.algorithms.uppercase.UppercaseObservation.Cut;
import dsim.algorithms.uppercase.UppercaseObservation.Failed;
import dsim.document.Numbers;
import java.time.Duration;

/// `run: uppercase-server` and `run: uppercase-client`.
@AlgorithmProvider.Names({"uppercase-server", "uppercase-client"})
public final class Uppercase implements AlgorithmProvider {

    private static final int PORT = 12_000;

    private static final Sentences SENTENCES = new Sentences()
            .on(Asked.class, (node, asked) -> node + " asks " + asked.server().name())
            .on(Answered.class, (node, answered) -> node + " receives: " + answered.text())
            .on(Failed.class, (node, failed) -> node + " gives up: " + failed.explanation())
            .on(
                    Cut.class,
                    (node, cut) -> node + " misses " + Numbers.counted(cut.bytes(), "byte") + ": programs read "
                            + Text.MAX_BYTES + " at most");

    public enum Protocol {
        /// One datagram each way; it may be lost.
        UDP,
        /// A connection for each text.
        TCP;

        PlainText transport() {
            return this == UDP ? PlainText.DATAGRAMS : PlainText.STREAMS;
        }
    }

    public record ServerConfig(
            @Param(value = "transport of the texts", byDefault = "udp")
            Protocol transport,

            @Param(value = "time the server works on each text", byDefault = "0s")
            Duration serviceTime) {}

    public record ClientConfig(
            @Param(value = "the server", byDefault = "server", position = 1)
            Address server,

            @Param(value = "the text to send", byDefault = "hello", position = 2)
            String text,

            @Param(value = "transport of the texts", byDefault = "udp")
            Protocol transport,

            @Param(value = "how long to wait for the answer", byDefault = "5s", min = "1ms")
            Duration answerWithin) {}

    @Override
    public ImmutableList<Algorithm<?, ?, ?>> algorithms() {
        return ImmutableList.of(server(), client());
    }

    private static Algorithm<?, ?, ?> server() {
        return Algorithm.named("uppercase-server", ServerConfig.class, Text.class, UppercaseServer::new)
                .summary("answers each text in capitals, one client at a time")
                .example("nodes: {server: {run: uppercase-server}, client: {run: uppercase-client}}")
                .transport(config -> config.transport().transport())
                .server()
                .narrator(SENTENCES)
                .serve(
                        "uppercase",
                        "Answers each text in capitals",
                        mode -> mode.port(_ -> PORT).observer(_ -> new ReceivedTexts()))
                .localResult(ServerResult::new)
                .build();
    }

    private static Algorithm<?, ?, ?> client() {
        return Algorithm.named("uppercase-client", ClientConfig.class, Text.class, UppercaseClient::new)
                .summary("sends a text to a server and waits for it in capitals")
                .tolerates((config, _) ->
                        Tolerance.of(PAUSE, SLOW, DUPLICATE, REORDER, CLOCK).withTimeout(config.answerWithin()))
                .example("nodes: {server: {run: uppercase-server}, client: {run: uppercase-client}}")
                .transport(config -> config.transport().transport())
                .client()
                .assumes("the server is up and no datagram is lost: a client asks once")
                .localResult(ClientResult::new)
                .revision(2, "a restarted client counts once", "answered")
                .revision(3, "a client stops reading an answer above 65,536 characters")
                .requests(TextRequests::new)
                .report("clients", ClientOutcomes::new)
                .appearances(TextAppearances::new)
                .check(
                        "answered",
                        "every client that has asked has received an answer. The check is never vacuous",
                        _ -> new Answers())
                .narrator(SENTENCES)
                .live(
                        "uppercase",
                        "Sends a text to a server and prints the answer",
                        mode -> mode.observer(request -> new UppercaseCall(request.config())))
                .build();
    }
}
