package dsim.algorithms.arbitrage.exchange;

import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import java.time.Duration;
import java.util.Optional;

/// The reason why a detector has given up a connection to an exchange.
public sealed interface Outage {

    /// The reason as a clause.
    String description();

    /// The advice for the user, as sentences without the last full stop.
    default String advice() {
        return "Try again later";
    }

    /// The shortest pause that the exchange expects before the next attempt.
    default Duration pause() {
        return Duration.ZERO;
    }

    /// Whether another attempt may well succeed soon.
    default boolean isTransient() {
        return false;
    }

    record Silence() implements Outage {
        @Override
        public String description() {
            return "the connection fell silent";
        }
    }

    record Disconnection(DisconnectReason reason, Optional<DisconnectCause> cause) implements Outage {
        /// The pause after too many requests, if the server names none. A ban of Kraken lasts this long.
        private static final Duration BAN = Duration.ofMinutes(10);

        @Override
        public String description() {
            return DisconnectCause.describe(reason, cause);
        }

        /// The live command adds the advice of the cause.
        @Override
        public String advice() {
            if (!pause().isZero()) {
                return "Wait " + pause().toSeconds() + " s";
            }
            return reason == DisconnectReason.MALFORMED
                    ? "Check the URL and --exchange"
                    : "dsim connects directly, and uses no proxy";
        }

        @Override
        public Duration pause() {
            Duration named = cause.map(DisconnectCause::retryAfter).orElse(Duration.ZERO);
            return named.isZero() && isDueTo(DisconnectCause.Kind.TOO_MANY_REQUESTS) ? BAN : named;
        }

        @Override
        public boolean isTransient() {
            return reason == DisconnectReason.CLOSED
                    || reason == DisconnectReason.RESET
                    || isDueTo(DisconnectCause.Kind.HANDSHAKE_CUT)
                    || (isDueTo(DisconnectCause.Kind.SERVER_ERROR)
                            && pause().compareTo(ExchangeSession.BACK_OFF_MAX) <= 0);
        }

        boolean isDueTo(DisconnectCause.Kind kind) {
            return cause.isPresent() && cause.get().kind() == kind;
        }
    }

    record Maintenance(String state) implements Outage {
        @Override
        public String description() {
            return "the exchange announced '" + state + "'";
        }

        @Override
        public Duration pause() {
            return Duration.ofSeconds(5);
        }
    }

    record Rejection(String error) implements Outage {
        @Override
        public String description() {
            return "the exchange rejected a request with '" + error + "'";
        }

        @Override
        public String advice() {
            return "Check the pairs, the URL and --exchange";
        }
    }
}
