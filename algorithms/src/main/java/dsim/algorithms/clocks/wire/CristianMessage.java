package dsim.algorithms.clocks.wire;

import dsim.codec.Appended;
import dsim.trace.Bookkeeping;
import java.time.Instant;
import java.util.List;

/// Messages between clients and time servers.
public sealed interface CristianMessage {

    /// Asks for the time.
    ///
    /// @param attempt the answer repeats it; 0 where the protocol has no such number
    record TimeRequest(long attempt) implements CristianMessage {}

    /// The time on the server's clock.
    record TimeReply(long attempt, Instant clock) implements CristianMessage, Bookkeeping {

        @Override
        public List<String> bookkeepingFields() {
            return attempt == 0 ? List.of("attempt") : List.of();
        }
    }

    /// An answer without a time. Only NTP has such answers.
    record NoTime(long attempt, Reason reason) implements CristianMessage, Appended {

        /// The reasons, with NTP's names for them (RFC 5905, section 7.4).
        public enum Reason {
            INIT("the server's own clock is not synchronized"),
            RATE("the server asks for fewer requests (RATE)"),
            DENY("the server denies access (DENY)"),
            RSTR("the server restricts access (RSTR)");

            private final String description;

            Reason(String description) {
                this.description = description;
            }

            public String description() {
                return description;
            }

            /// Whether the client must stop asking this server.
            public boolean isKissOfDeath() {
                return this != INIT;
            }
        }
    }
}
