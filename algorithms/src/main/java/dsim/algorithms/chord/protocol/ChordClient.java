package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.algorithms.chord.input.CsvTable;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordMessage.Body.FindSuccessor;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Perform;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Performed;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Pointer;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import dsim.algorithms.chord.protocol.ChordObservation.Answered;
import dsim.algorithms.chord.protocol.ChordObservation.Progress;
import dsim.algorithms.chord.protocol.ChordObservation.Unreachable;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/// Sends requests to a Chord node, some at a time, and counts the answers.
public final class ChordClient implements Actor<ChordMessage, Timer> {

    public record StoreConfig(
            @Param(value = "a node of the ring", byDefault = "n1", position = 1)
            Address node,

            @Param(
                    value = "a CSV file with a line of column names, or a key if a value follows",
                    position = 2,
                    file = true,
                    label = "FILE|KEY")
            Optional<CsvTable> table,

            @Param(value = "a single key to store, instead of a table", position = 2, label = "KEY")
            Optional<String> key,

            @Param(value = "the value of the key", position = 3, label = "VALUE")
            Optional<String> value,

            WireFormat format) {

        public StoreConfig {
            if (table.isEmpty() && key.isEmpty()) {
                throw new IllegalArgumentException("'table' is missing: give a table, or a key and a value");
            } else if (table.isPresent() == key.isPresent() || key.isPresent() != value.isPresent()) {
                throw new IllegalArgumentException("give either a table, or a key and a value");
            }
        }

        /// The named cells of each entry, by key.
        public ImmutableMap<String, ImmutableMap<String, String>> rows() {
            return table.map(CsvTable::rows)
                    .orElseGet(() -> ImmutableMap.of(key.orElseThrow(), ImmutableMap.of("value", value.orElseThrow())));
        }
    }

    public record QueryConfig(
            @Param(value = "a node of the ring", byDefault = "n1", position = 1)
            Address node,

            @Param(
                    value = "the key; in a wide table, the first and the fourth cell of a row",
                    position = 2,
                    label = "KEY")
            String key,

            @Param(value = "remove the value", byDefault = "false")
            boolean remove,

            WireFormat format) {

        /// Published nodes cannot remove.
        public QueryConfig {
            if (remove && format.isOfCourse()) {
                throw new IllegalArgumentException("published nodes of the course have no request to remove a value");
            }
        }
    }

    private static final int AT_ONCE = 16;

    /// A member that joins or fails can make a request fail; it can be repeated without harm.
    private static final int ATTEMPTS = 10;

    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final int REPORT_EVERY = 1000;
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final Peer self;
    private final Peer node;
    private final WireFormat format;
    private final HostContext<ChordMessage, Timer> context;
    private final Calls calls;
    private final Iterator<Action> unsent;
    private final int keys;
    private final List<Attempt> toRepeat = new ArrayList<>();
    private int answered;
    private int failed;

    private record Attempt(Action action, int number) {}

    private ChordClient(
            Address node, WireFormat format, List<Action> actions, int keys, Context<ChordMessage, Timer> context) {
        this.self = new Peer(Envelope.ANY, context.self());
        this.node = new Peer(Envelope.ANY, node);
        this.format = format;
        this.context = HostContext.of(context);
        this.calls = Calls.ofClient(context, PATIENCE, format.isOfCourse());
        this.unsent = actions.iterator();
        this.keys = keys;
    }

    public static ChordClient storing(GroupContext<StoreConfig> group, Context<ChordMessage, Timer> context) {
        StoreConfig config = group.config();
        ImmutableList<Entry> entries = config.rows().entrySet().stream()
                .map(row -> Entry.of(row.getKey(), row.getValue()))
                .collect(ImmutableList.toImmutableList());
        List<ImmutableList<Entry>> batches =
                config.format().isOfCourse() ? Lists.transform(entries, ImmutableList::of) : Entry.batches(entries);
        List<Action> actions = Lists.transform(batches, Action.Put::new);
        return new ChordClient(config.node(), config.format(), actions, entries.size(), context);
    }

    public static ChordClient asking(GroupContext<QueryConfig> group, Context<ChordMessage, Timer> context) {
        QueryConfig config = group.config();
        Action action = config.remove() ? new Action.Remove(config.key()) : new Action.Get(config.key());
        return new ChordClient(config.node(), config.format(), ImmutableList.of(action), 1, context);
    }

    @Override
    public void onStart() {
        if (keys != 1) {
            context.emit(new Progress(0, 0, keys));
        }
        for (int i = 0; i < AT_ONCE; i++) {
            next();
        }
    }

    private void next() {
        if (unsent.hasNext()) {
            perform(new Attempt(unsent.next(), 1));
        }
    }

    private void perform(Attempt attempt) {
        if (format.isOfCourse()) {
            new ClientRequests(format.space(), calls, self, this::search)
                    .perform(attempt.action(), answer -> onAnswer(attempt, answer));
        } else {
            calls.ask(
                    self,
                    node,
                    new Perform(attempt.action()),
                    answer -> onAnswer(attempt, (Performed) answer),
                    () -> onUnreachable("no answer within " + PATIENCE.toSeconds() + " s"));
        }
    }

    /// Published nodes find owners, and leave the rest to the client.
    private void search(BigInteger id, Consumer<LookupResult> onResult) {
        calls.ask(
                self,
                node,
                new FindSuccessor(id),
                answer -> onResult.accept(
                        new LookupResult(ImmutableList.of(((Pointer) answer).peer()), ImmutableList.of(), 0)),
                () -> onResult.accept(LookupResult.FAILED));
    }

    private void onAnswer(Attempt attempt, Performed answer) {
        if (!answer.isOk() && attempt.number() < ATTEMPTS) {
            toRepeat.add(new Attempt(attempt.action(), attempt.number() + 1));
            context.setTimer(new Timer.AskAgain(), PAUSE);
            return;
        }
        Answered report = Answered.of(attempt.action(), answer);
        int before = answered;
        answered += report.keys();
        failed += answer.isOk() ? 0 : report.keys();
        if (keys == 1) {
            context.emit(report);
        }
        if (answered / REPORT_EVERY > before / REPORT_EVERY || answered == keys) {
            context.emit(new Progress(answered, failed, keys));
        }
        next();
    }

    @Override
    public void onMessage(Address from, ChordMessage message) {
        if (message instanceof Envelope envelope) {
            calls.onAnswer(envelope);
        }
    }

    @Override
    public void onDisconnect(Address peer, DisconnectReason why) {
        String reason = why.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        if (peer.equals(node.address()) && (why != DisconnectReason.CLOSED || !format.isOfCourse())) {
            onUnreachable(
                    context.disconnectCause().map(DisconnectCause::description).orElse("connection " + reason));
        } else {
            calls.onDisconnect(peer);
        }
    }

    private void onUnreachable(String reason) {
        if (answered < keys) {
            context.emit(new Unreachable(reason));
        }
    }

    @Override
    public void onTimer(Timer timer) {
        if (timer instanceof Timer.Silence silence) {
            calls.onSilence(silence.call());
        } else if (timer instanceof Timer.AskAgain) {
            List<Attempt> attempts = ImmutableList.copyOf(toRepeat);
            toRepeat.clear();
            attempts.forEach(this::perform);
        }
    }
}
