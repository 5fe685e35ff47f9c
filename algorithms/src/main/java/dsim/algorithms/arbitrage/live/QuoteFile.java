package dsim.algorithms.arbitrage.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithm.InputFile;
import dsim.algorithm.MessageFile;
import dsim.algorithm.MessageFile.Arrival;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig;
import dsim.algorithms.pricefeed.input.QuoteScript;
import dsim.algorithms.pricefeed.input.QuoteTable;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import dsim.algorithms.pricefeed.wire.FeedWire;
import dsim.codec.MalformedMessageException;
import dsim.reports.table.SavedText;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/// Reads quotes from a file for `live arbitrage --offline`: rows of a [QuoteScript], or captured datagrams, each a line
/// of hexadecimal digits. A datagram arrives at the newest timestamp up to then.
public final class QuoteFile {

    private static final Address ANY = Address.of("0.0.0.0", 1);

    private QuoteFile() {}

    /// The quotes of a file.
    ///
    /// @throws IllegalArgumentException with line and column if the file is malformed
    public static MessageFile<FeedMessage> read(ArbitrageConfig config, InputFile file) {
        String text = file.text();
        List<String> lines =
                text.replaceAll("#.*", "").lines().map(String::strip).toList();
        if (lines.stream()
                .filter(line -> !line.isEmpty())
                .findFirst()
                .flatMap(SavedText::hexDigits)
                .isPresent()) {
            return captured(lines, FeedWire.ofSubscriber(config.layout()));
        }
        QuoteTable table = QuoteTable.read(text);
        file.summarize(table.summary());
        return scripted(table.script().sortedByUnixTimes().rows(), instant(table.originMicros()));
    }

    /// Rows that arrive at the same time are one message.
    private static MessageFile<FeedMessage> scripted(List<QuoteScript.Row> rows, Instant origin) {
        ImmutableList.Builder<Arrival<FeedMessage>> arrivals = ImmutableList.builder();
        ImmutableList.Builder<Quote> together = ImmutableList.builder();
        for (int i = 0; i < rows.size(); i++) {
            together.add(rows.get(i).quote());
            long arrives = rows.get(i).arrivesMicros();
            if (i + 1 == rows.size() || rows.get(i + 1).arrivesMicros() > arrives) {
                arrivals.add(new Arrival<>(instant(arrives), Quotes.of(together.build())));
                together = ImmutableList.builder();
            }
        }
        return new MessageFile<>(arrivals.build(), origin, 0);
    }

    private static MessageFile<FeedMessage> captured(List<String> lines, FeedWire wire) {
        ImmutableList.Builder<Arrival<FeedMessage>> arrivals = ImmutableList.builder();
        long newest = 0;
        int malformed = 0;
        for (int i = 0; i < lines.size(); i++) {
            Optional<String> digits = SavedText.hexDigits(lines.get(i));
            if (lines.get(i).isEmpty()) {
                continue;
            } else if (digits.isEmpty()) {
                throw new IllegalArgumentException(
                        "line " + (i + 1) + ", column 1: a datagram consists of hexadecimal digits");
            }
            Optional<Quotes> quotes = decoded(ByteString.ofHex(digits.get()), wire);
            if (quotes.isPresent()) {
                newest = quotes.get().quotes().stream().mapToLong(Quote::micros).reduce(newest, Math::max);
                arrivals.add(new Arrival<>(instant(newest), quotes.get()));
            } else {
                malformed++;
            }
        }
        ImmutableList<Arrival<FeedMessage>> all = arrivals.build();
        if (all.isEmpty()) {
            throw new IllegalArgumentException("none of its " + malformed + " datagrams contains quotes");
        }
        return new MessageFile<>(all, all.getFirst().at(), malformed);
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    private static Optional<Quotes> decoded(ByteString datagram, FeedWire wire) {
        try {
            return wire.codec(ANY)
                    .decode(ByteBuffer.wrap(datagram.toByteArray()))
                    .map(decoded -> (Quotes) decoded.message());
        } catch (MalformedMessageException _) {
            return Optional.empty();
        }
    }
}
