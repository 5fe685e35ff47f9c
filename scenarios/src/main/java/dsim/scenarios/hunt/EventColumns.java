package dsim.scenarios.hunt;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.check.Verdict;
import dsim.document.Numbers;
import dsim.fault.FaultKind;
import dsim.reports.print.PlainText;
import dsim.scenarios.run.EventText;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.MessageIdentity;
import dsim.trace.MessageTypes;
import dsim.trace.MessagesInFlight;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The events that led to a failure: a line for each, a column for each node. Of events that repeat, such as heartbeats, only those
 * next to the last change are shown, so that the rare ones have room. Messages of programs without a known type are only counted.
 */
public final class EventColumns implements TraceSink {

    private static final int LINES_MAX = 24;
    private static final int NODES_MAX = 5;
    private static final int TIME = 9;
    private static final String CLIENT = "client";
    private static final String UNNAMED = "Data";

    /** The width of a report's listing. */
    private static final int WIDTH = PlainText.WIDTH - 2;

    /**
     * Events that repeat: the same happens to the same type of message, timer or observation at the same node.
     *
     * @param verb what happens; for messages a sign
     * @param type for messages after a remark, if any, as in {@code loss: Election}
     */
    private record Kind(Address node, String verb, String type) {}

    /**
     * One event in the column of a node.
     *
     * @param isRoutine whether it is a message or a timer, which a node can repeat forever
     * @param cause of an observation, what the node reacted to
     */
    private record Line(
            TraceEvent event, Optional<MessageIdentity> message, Kind kind, boolean isRoutine, Optional<Line> cause) {

        long index() {
            return event.index();
        }

        long atNanos() {
            return event.timeNanos();
        }

        /** The text of the cell, such as {@code >p3 Election#2}, {@code timer next-probe} or {@code BecameLeader[self=2]}. */
        String text() {
            return switch (event.kind()) {
                case SEND, DELIVER, DROP ->
                    kind.verb() + event.peer().host() + " " + kind.type()
                            + message.map(known -> "#" + known.number()).orElse("") + " " + EventText.content(event);
                case TIMER ->
                    "timer "
                            + event.subject()
                                    .toString()
                                    .toLowerCase(Locale.ROOT)
                                    .replace('_', '-');
                case ACTION -> CLIENT + " " + MessageTypes.nameOf(event.subject()) + " " + EventText.content(event);
                case OBSERVATION -> EventText.of(event.subject());
                default -> kind.verb();
            };
        }

        /** Whether both stand in one row. */
        boolean isLike(Line other) {
            return atNanos() == other.atNanos()
                    && !kind.node().equals(other.kind.node())
                    && text().equals(other.text());
        }
    }

    /** A line with the number of events of its kind that are more important. */
    private record Ranked(Line line, int rank) {}

    private final MessagesInFlight messages = new MessagesInFlight();
    private final Map<Kind, List<Line>> lines = new LinkedHashMap<>();

    /** The event to which each node is reacting. */
    private final Map<Address, Line> inputs = new HashMap<>();

    /** The messages that the network has duplicated, and which of them have arrived. */
    private final Set<Long> duplicated = new HashSet<>();

    private final Set<Long> arrived = new HashSet<>();

    /** When the first fault had an effect. */
    private final long disturbedAt;

    /** When the explanation of the check changed last. */
    private final long changedAt;

    private final ImmutableSet<Address> involved;

    /** The events of messages of the type {@code Data}, whose bytes tell a reader nothing. */
    private final Multiset<TraceEvent.Kind> unnamed = HashMultiset.create();

    private final Failure failure;
    private final boolean isOfChecker;

    /** Creates an empty table, which has to receive the events of a repetition of the failed run. */
    public EventColumns(RunResult result, Failure failure) {
        this.failure = failure;
        this.isOfChecker = failure.isOfChecker(result);
        List<Verdict> verdicts = result.verdicts().stream()
                .filter(verdict -> verdict.name().equals(failure.check()))
                .toList();
        this.changedAt = verdicts.stream()
                .flatMap(verdict -> verdict.cause().stream())
                .mapToLong(TraceEvent::timeNanos)
                .max()
                .orElse(failure.atNanos());
        this.disturbedAt = result.ledger().lines().stream()
                .flatMapToLong(line -> line.firedAtNanos().stream())
                .min()
                .orElse(0);
        this.involved = verdicts.stream()
                .flatMap(verdict -> Stream.concat(Stream.of(verdict.node()), verdict.involved().stream()))
                .collect(ImmutableSet.toImmutableSet());
    }

    /** Repeats a run that fails, and returns its events. */
    static ImmutableList<String> of(RunResult result, Failure failure) {
        EventColumns columns = new EventColumns(result, failure);
        ScenarioRun.of(result.scenario(), columns);
        return columns.lines();
    }

    @Override
    public void on(TraceEvent event) {
        Optional<MessageIdentity> message = messages.next(event);
        if (event.timeNanos() > failure.atNanos()) {
            return;
        }
        String type = MessageTypes.nameOf(event.subject());
        if (event.subject() instanceof Payload && type.equals(UNNAMED)) {
            unnamed.add(event.kind());
            inputs.remove(event.node());
            return;
        }
        switch (event.kind()) {
            case SEND -> add(event, message, ">", type, true);
            case DUPLICATE -> duplicated.add(event.message());
            case DELIVER -> {
                boolean isAgain = duplicated.contains(event.message()) && !arrived.add(event.message());
                add(event, message, "<", isAgain ? "again: " + type : type, !isAgain);
            }
            case DROP ->
                add(
                        event,
                        message,
                        "x>",
                        event.reason() + ": " + type,
                        event.reason().equals("down"));
            case TIMER ->
                add(event, message, "timer", event.subject() instanceof Enum<?> timer ? timer.name() : type, true);
            case ACTION -> add(event, message, CLIENT, "", false);
            case OBSERVATION -> add(event, message, "", type, false);
            case START, CRASH, PAUSE, RESUME -> {
                if (event.timeNanos() > 0) {
                    String verb = event.subject() instanceof FaultKind cause
                            ? cause.toString()
                            : event.kind().name().toLowerCase(Locale.ROOT);
                    add(event, message, verb, "", false);
                }
            }
            default -> {}
        }
    }

    private void add(TraceEvent event, Optional<MessageIdentity> message, String verb, String type, boolean isRoutine) {
        Kind kind = new Kind(event.node(), verb, type);
        List<Line> same = lines.computeIfAbsent(kind, any -> new ArrayList<>());
        boolean isAfter = isRoutine && event.timeNanos() > changedAt;
        if (isAfter && same.size() >= 2 * LINES_MAX) {
            return;
        } else if (!isAfter && same.size() >= LINES_MAX) {
            same.remove(0);
        }
        Optional<Line> cause = event.kind() == TraceEvent.Kind.OBSERVATION
                ? Optional.ofNullable(inputs.get(event.node())).filter(input -> input.atNanos() == event.timeNanos())
                : Optional.empty();
        Line line = new Line(event.copy(), message, kind, isRoutine, cause);
        same.add(line);
        if (event.kind() == TraceEvent.Kind.DELIVER || event.kind() == TraceEvent.Kind.TIMER) {
            inputs.put(event.node(), line);
        }
    }

    /** The most important events, in the order in which they happened. */
    private ImmutableList<Line> chosen(ImmutableList<Address> nodes) {
        List<Ranked> ranked = new ArrayList<>();
        lines.forEach((kind, same) -> {
            if (nodes.contains(kind.node())) {
                long before = same.stream()
                        .filter(line -> !line.isRoutine() || line.atNanos() <= changedAt)
                        .count();
                for (int i = 0; i < same.size(); i++) {
                    ranked.add(new Ranked(same.get(i), (int) (i < before ? before - 1 - i : i - before + 1)));
                }
            }
        });
        return ranked.stream()
                .sorted(Comparator.comparingInt(Ranked::rank)
                        .thenComparing(each -> each.line().isRoutine() || isEarly(each.line()))
                        .thenComparing(each -> -each.line().index()))
                .map(Ranked::line)
                .flatMap(line -> Stream.concat(Stream.of(line), line.cause().stream()))
                .distinct()
                .limit(LINES_MAX)
                .sorted(Comparator.comparingLong(Line::index))
                .collect(ImmutableList.toImmutableList());
    }

    /** Whether a node did it by itself before there was a fault. */
    private boolean isEarly(Line line) {
        return line.atNanos() < disturbedAt && !line.kind().verb().equals(CLIENT);
    }

    /** The nodes that the failure involves, followed by the nodes that were active last. A checker that names nodes gets only these. */
    private ImmutableList<Address> nodes() {
        Map<Address, Long> last = new LinkedHashMap<>();
        lines.forEach((kind, same) ->
                last.merge(kind.node(), same.get(same.size() - 1).index(), Math::max));
        boolean areNamed = isOfChecker && !Collections.disjoint(involved, last.keySet());
        return last.keySet().stream()
                .filter(node -> !areNamed || involved.contains(node))
                .sorted(Comparator.<Address, Boolean>comparing(node -> !involved.contains(node))
                        .thenComparing(node -> -last.getOrDefault(node, 0L)))
                .limit(NODES_MAX)
                .sorted()
                .collect(ImmutableList.toImmutableList());
    }

    /** The table as text. */
    public ImmutableList<String> lines() {
        ImmutableList<Address> nodes = nodes();
        int width = (WIDTH - TIME) / Math.max(1, nodes.size()) - 1;
        ImmutableList.Builder<String> text = ImmutableList.builder();
        text.add(" ".repeat(TIME)
                + nodes.stream()
                        .map(node -> " " + PlainText.padded(node.host(), width))
                        .collect(Collectors.joining())
                        .stripTrailing());
        ImmutableList<Line> chosen = chosen(nodes);
        for (int i = 0; i < chosen.size(); ) {
            Line line = chosen.get(i);
            SortedSet<Integer> columns = new TreeSet<>();
            for (; i < chosen.size() && (columns.isEmpty() || chosen.get(i).isLike(line)); i++) {
                columns.add(nodes.indexOf(chosen.get(i).kind().node()));
            }
            text.add(row(line, columns, width));
        }
        if (!unnamed.isEmpty()) {
            text.add("Messages of the type " + UNNAMED + ": " + Numbers.grouped(unnamed.count(TraceEvent.Kind.SEND))
                    + " sent, " + Numbers.grouped(unnamed.count(TraceEvent.Kind.DELIVER)) + " received, "
                    + Numbers.grouped(unnamed.count(TraceEvent.Kind.DROP)) + " lost");
        }
        return text.build();
    }

    private static String time(long nanos) {
        return PlainText.rightAligned(String.format(Locale.ROOT, "%.3f", nanos / 1e9), TIME);
    }

    /** A text may reach into the next columns if they are empty. */
    private static String row(Line line, SortedSet<Integer> columns, int width) {
        String text = line.text().strip();
        StringBuilder row = new StringBuilder(time(line.atNanos()));
        for (int column : columns) {
            int begin = TIME + 1 + column * (width + 1);
            int most = column == columns.last() ? WIDTH - begin : width;
            row.append(" ".repeat(begin - row.length()))
                    .append(text.length() > most ? text.substring(0, most - 1) + "…" : text);
        }
        return row.toString();
    }
}
