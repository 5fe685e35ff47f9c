package dsim.algorithms.clocks.wire;

import dsim.actor.Address;
import dsim.algorithm.Param;
import dsim.algorithms.clocks.wire.CourseMessage.AddSeconds;
import dsim.algorithms.clocks.wire.CourseMessage.AskOffset;
import dsim.algorithms.clocks.wire.CourseMessage.ClockReport;
import dsim.algorithms.clocks.wire.CourseMessage.Connected;
import dsim.algorithms.clocks.wire.CourseMessage.OffsetReport;
import dsim.algorithms.clocks.wire.CourseMessage.SetTo;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.Transport;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// How the Berkeley programs of a course talk: text on a TCP connection that stays open, without length or end mark.
public record CourseFormat(
        @Param(value = "which side sends first", byDefault = "report")
        Dialect dialect,

        @Param(value = "time zone of times that are sent as text", byDefault = "UTC")
        Zone zone)
        implements Transport<CourseMessage> {

    private static final int LONGEST_NUMBER = 12;

    public enum Dialect {
        /// Slaves send their clock every 5 s; the master sends a time.
        REPORT,
        /// The master asks every 2 s; slaves answer, and the master sends corrections, in whole seconds.
        ASK
    }

    @Override
    public Optional<CourseMessage> onAccept() {
        return dialect == Dialect.ASK ? Optional.of(new Connected()) : Optional.empty();
    }

    @Override
    public Codec<CourseMessage> codec(Address self) {
        return new TextCodec();
    }

    /// One side of a connection. A side that has sent something as a slave reads what masters send.
    private final class TextCodec implements Codec<CourseMessage> {

        private boolean isSlave;

        @Override
        public void encode(CourseMessage message, ByteSink out) {
            isSlave |= message instanceof Connected || message instanceof ClockReport;
            out.putBytes(text(message).getBytes(StandardCharsets.US_ASCII));
        }

        private String text(CourseMessage message) {
            return switch (message) {
                case AskOffset ask -> "0" + PythonTime.text(ask.masterClock(), zone.id());
                case AddSeconds correction -> "1" + correction.seconds();
                case OffsetReport report -> Long.toString(report.seconds());
                case ClockReport report -> PythonTime.text(report.clock(), zone.id());
                case SetTo time -> PythonTime.text(time.time(), zone.id());
                case Connected _ -> "";
            };
        }

        @Override
        public Optional<Decoded<CourseMessage>> decode(ByteBuffer in) throws MalformedMessageException {
            return message(in).map(message -> new Decoded<>(Optional.empty(), message));
        }

        private Optional<? extends CourseMessage> message(ByteBuffer in) throws MalformedMessageException {
            if (dialect == Dialect.REPORT) {
                return time(in);
            }
            return isSlave ? fromMaster(in) : number(in).map(OffsetReport::new);
        }

        private Optional<CourseMessage> time(ByteBuffer in) throws MalformedMessageException {
            return PythonTime.readText(in, zone.id()).map(time -> isSlave ? new SetTo(time) : new ClockReport(time));
        }

        /// A digit says what follows.
        private Optional<CourseMessage> fromMaster(ByteBuffer in) throws MalformedMessageException {
            byte kind = in.get();
            if (kind == '0') {
                return PythonTime.readText(in, zone.id()).map(AskOffset::new);
            } else if (kind == '1') {
                return number(in).map(AddSeconds::new);
            }
            throw new MalformedMessageException("a message of the master begins with 0 or 1");
        }

        private Optional<Long> number(ByteBuffer in) throws MalformedMessageException {
            String text = PythonTime.take(in, Math.min(in.remaining(), LONGEST_NUMBER));
            try {
                return text.isEmpty() ? Optional.empty() : Optional.of((long) Double.parseDouble(text));
            } catch (NumberFormatException e) {
                throw new MalformedMessageException("not a number of seconds: " + text, e);
            }
        }
    }
}
