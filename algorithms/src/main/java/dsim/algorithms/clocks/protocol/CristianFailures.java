package dsim.algorithms.clocks.protocol;

import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.algorithms.clocks.protocol.ClockObservation.NoEstimate;
import java.time.Duration;
import java.util.Optional;

/// Says why a [CristianClient] got no time. The texts are part of events, so stored digests cover them.
final class CristianFailures {

    private CristianFailures() {}

    static String ofDisconnect(CristianConfig config, DisconnectReason why, Optional<DisconnectCause> cause) {
        return switch (why) {
            case CLOSED -> withOtherDialect(config, "the server closed the connection without an answer");
            case MALFORMED -> withOtherDialect(config, why.description());
            default -> DisconnectCause.describe(why, cause);
        };
    }

    /// An answer takes about as long as `handshake`. If less time was left, the timeout is to blame.
    static String ofTimeout(CristianConfig config, boolean isConnecting, Duration handshake) {
        String within = " within " + config.answerWithin().toMillis() + " ms";
        if (isConnecting) {
            return "no connection" + within + ". If the network is slow, raise answer-within";
        }
        if (handshake.multipliedBy(2).compareTo(config.answerWithin()) >= 0) {
            return "no answer" + within + ", of which connecting took " + handshake.toMillis()
                    + " ms. Raise answer-within";
        }
        return withOtherDialect(config, "no answer" + within);
    }

    private static String withOtherDialect(CristianConfig config, String reason) {
        return config.format()
                .alternative()
                .map(dialect -> NoEstimate.withGuess(reason, dialect))
                .orElse(reason);
    }
}
