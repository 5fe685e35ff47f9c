package dsim.algorithms.chord.metrics;

import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.algorithms.chord.protocol.ChordObservation.Answered;
import dsim.algorithms.chord.protocol.Peer;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Numbers;
import dsim.document.Table;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The puts, gets and other requests of clients, each with the owner of its key and the path to that owner. */
public final class RequestTable {

    private static final int ROWS_MAX = 1000;
    private static final int EXAMPLES_MIN = 2;

    /** The characters that a line of 80 leaves for a key, a result, an owner and a path. */
    private static final int WIDTH = 63;

    private static final int TEXT_MAX = 30;

    private record Row(long number, String firstNode, Optional<BigInteger> id, Answered request) {}

    private final Function<Peer, String> names;
    private final List<Row> rows = new ArrayList<>();
    private long count;
    private long failed;

    /** Creates an empty table, in which a function names the members. */
    public RequestTable(Function<Peer, String> names) {
        this.names = names;
    }

    /**
     * Adds a request that has ended.
     *
     * @param firstNode the name of the node that the client has asked
     * @param id the identifier of the key, if it is to be shown
     */
    public void add(String firstNode, Optional<BigInteger> id, Answered request) {
        count++;
        failed += request.answer().isOk() ? 0 : 1;
        if (rows.size() < ROWS_MAX) {
            rows.add(new Row(count, firstNode, id, request));
        }
    }

    List<String> keys() {
        return rows.stream().map(row -> row.request.key()).toList();
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    /** The table for the whole report. */
    public Table table() {
        return table(count > ROWS_MAX ? "The first " + Numbers.counted(ROWS_MAX, "request") : "Requests", rows);
    }

    /**
     * Shows as many requests as fit into some lines, and counts them if some are left out. The first request of each kind and its first
     * failure are the last to be left out.
     */
    public Answer answer(int linesMax) {
        if (count <= EXAMPLES_MIN || lines(rows) <= linesMax) {
            return Answer.of(count == 1 ? ownerInWords(rows.get(0)) : "").showing(table("", rows));
        }
        Set<String> kinds = new HashSet<>();
        List<Row> firsts = rows.stream()
                .filter(row ->
                        kinds.add(row.request.request() + row.request.answer().isOk()))
                .toList();
        List<Row> ranked =
                Stream.concat(firsts.stream(), rows.stream()).distinct().toList();
        int shown = EXAMPLES_MIN;
        while (lines(ranked.subList(0, shown + 1)) < linesMax) {
            shown++;
        }
        return Answer.of("In all, the ring answers " + Numbers.counted(count, "request")
                        + (failed == 0 ? "." : ", " + Numbers.grouped(failed) + " of them with a failure."))
                .showing(table(
                        "",
                        rows.stream().filter(ranked.subList(0, shown)::contains).toList()));
    }

    /** A path that does not fit beside its request takes a second line. */
    private long lines(List<Row> shown) {
        int room = WIDTH
                - width(shown, "key", RequestTable::key)
                - width(shown, "result", row -> result(row.request))
                - width(shown, "owner", row -> owner(row.request).orElse(""));
        return shown.size()
                + shown.stream().filter(row -> path(row).length() > room).count();
    }

    private static int width(List<Row> shown, String heading, Function<Row, String> cell) {
        return shown.stream().map(cell).mapToInt(String::length).reduce(heading.length(), Math::max);
    }

    private String ownerInWords(Row row) {
        int hops = row.request.answer().path().size();
        return owner(row.request)
                .map(owner ->
                        "The key belongs to " + owner + ", which the lookup found after " + Numbers.counted(hops, "hop")
                                + (hops == 0 ? "." : ", not counting the last hop to the owner."))
                .orElse("");
    }

    private Table table(String title, List<Row> shown) {
        return Table.of("chordRequests", title, shown)
                .words("request", "request", row -> row.request.request())
                .words("key", "", row -> row.request.key())
                .words(
                        "id",
                        "",
                        row -> row.id.filter(any -> row.request.keys() == 1).map(Peer::text))
                .numbers("keys", "", row -> row.request.keys())
                .words("", "key", RequestTable::key)
                .words("result", "result", row -> result(row.request))
                .words("owner", "owner", row -> owner(row.request))
                .with(Column.below("path", "path"), this::path)
                .build();
    }

    private static String key(Row row) {
        if (row.request.keys() > 1) {
            return Numbers.counted(row.request.keys(), "key");
        }
        String key = row.request.key();
        return Ascii.truncate(key, TEXT_MAX, "…")
                + row.id
                        .map(Peer::text)
                        .filter(id -> !id.equals(key))
                        .map(id -> " (" + id + ")")
                        .orElse("");
    }

    private static String result(Answered request) {
        if (!request.answer().isOk()) {
            return "failed";
        }
        return switch (request.request()) {
            case "put" -> "stored";
            case "remove" -> "removed";
            case "get" ->
                request.answer()
                        .value()
                        .map(cells -> Ascii.truncate(
                                String.join(", ", Iterables.filter(cells.values(), cell -> !cell.isEmpty())),
                                TEXT_MAX,
                                "…"))
                        .orElse("no value");
            default -> "found";
        };
    }

    /** A request with several keys has no single owner. */
    private Optional<String> owner(Answered request) {
        return request.answer().owner().filter(any -> request.keys() == 1).map(names);
    }

    private String path(Row row) {
        List<String> stops = new ArrayList<>(List.of(row.firstNode));
        if (row.request.keys() == 1) {
            stops.addAll(Lists.transform(row.request.answer().path(), names::apply));
        }
        owner(row.request)
                .filter(owner -> !owner.equals(Iterables.getLast(stops)))
                .ifPresent(stops::add);
        return String.join(" → ", stops);
    }
}
