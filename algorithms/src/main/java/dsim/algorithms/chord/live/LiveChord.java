package dsim.algorithms.chord.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithm.ProgressListener;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithms.chord.protocol.ChordClient;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Performed;
import dsim.algorithms.chord.protocol.ChordObservation.Answered;
import dsim.algorithms.chord.protocol.ChordObservation.Progress;
import dsim.algorithms.chord.protocol.ChordObservation.Unreachable;
import dsim.algorithms.chord.protocol.Peer;
import dsim.algorithms.chord.protocol.WireFormat;
import dsim.algorithms.chord.report.RequestTable;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Status;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Ends a client's run with its answers, or with the reason why there are none.
public final class LiveChord implements AdvisingObserver {

    private static final int KEYS_SHOWN = 3;
    private static final int LONG_BITS = 128;

    private final Address node;
    private final WireFormat format;
    private final ImmutableList<String> storedKeys;
    private Progress progress = new Progress(0, 0, 1);
    private Optional<Answered> answer = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private boolean isMisunderstood;

    private LiveChord(Address node, WireFormat format, ImmutableList<String> storedKeys) {
        this.node = node;
        this.format = format;
        this.storedKeys = storedKeys;
    }

    public static LiveChord storing(ChordClient.StoreConfig config) {
        return new LiveChord(
                config.node(), config.format(), config.rows().keySet().asList());
    }

    public static LiveChord asking(ChordClient.QueryConfig config) {
        return new LiveChord(config.node(), config.format(), ImmutableList.of());
    }

    @Override
    public ImmutableList<String> remedy() {
        return failure.isEmpty() || isMisunderstood || format.isOfCourse()
                ? ImmutableList.of()
                : ImmutableList.of("live", "chord", "--port", Integer.toString(node.port()));
    }

    @Override
    public void on(TraceEvent event) {
        isMisunderstood |= event.subject() == DisconnectReason.MALFORMED;
        if (event.subject() instanceof Progress latest) {
            progress = latest;
        } else if (event.subject() instanceof Answered answered) {
            answer = Optional.of(answered);
        } else if (event.subject() instanceof Unreachable unreachable) {
            failure = Optional.of((isMisunderstood ? "no Chord node of this dialect at " : "no Chord node answers at ")
                    + node + ": " + unreachable.reason());
        }
    }

    @Override
    public boolean isToldByReport(TraceEvent event) {
        return event.subject() instanceof Answered && progress.keys() == 1;
    }

    @Override
    public boolean isDone() {
        return failure.isPresent() || progress.answered() == progress.keys();
    }

    @Override
    public Optional<String> failure() {
        if (!isDone()) {
            return Optional.of("the ring at " + node + " has answered for " + progress.answered() + " of "
                    + Numbers.counted(progress.keys(), "key") + " before the time was over");
        }
        return progress.failed() == 0
                ? failure
                : Optional.of(answer.flatMap(one -> one.answer().owner())
                        .map(owner -> "the owner of the key, " + owner.address() + ", does not answer")
                        .orElse(progress.failed() + " of " + progress.keys() + " keys failed: no owner answers"));
    }

    /// A key without a value is a failure, so that scripts notice it.
    @Override
    public Optional<Document> report(ProgressListener listener) {
        if (progress.answered() < progress.keys()) {
            return Optional.empty();
        }
        boolean isMissing = answer.filter(one ->
                        one.request().equals("get") && one.answer().value().isEmpty())
                .isPresent();
        String success = progress.keys() == 0 ? "the table has no rows" : "done";
        return Optional.of(Document.of(
                        answer.map(one -> one.request() + " " + one.key()).orElse("put") + " at " + node,
                        isMissing ? Status.FAIL : Status.PASS,
                        isMissing ? "there is no value for this key" : success,
                        sections())
                .with(Answer.in(List.of(
                        shortAnswer(),
                        Answer.of(answer.map(this::identifier).orElse(""), format.collisionWarning(storedKeys))))));
    }

    private Answer shortAnswer() {
        if (progress.keys() != 1) {
            return Answer.of(
                    "The ring has answered for " + Numbers.counted(progress.keys(), "key") + ".",
                    storedKeys.isEmpty()
                            ? ""
                            : "With 'live chord-get', you can ask any node for a key such as "
                                    + storedKeys.stream()
                                            .limit(KEYS_SHOWN)
                                            .map(key -> "'" + key + "'")
                                            .collect(Collectors.joining(" or "))
                                    + ".");
        }
        return answer.map(one -> request(one).answer().showing(value(one.answer())))
                .orElseGet(Answer::of);
    }

    /// The answer of a node does not say how many bits its ring uses, but a long identifier of the owner shows that it
    /// uses the default.
    private String identifier(Answered answered) {
        boolean knowsBits = format.bits().isPresent()
                || format.isOfCourse()
                || answered.answer()
                        .owner()
                        .filter(owner -> owner.id().bitLength() > LONG_BITS)
                        .isPresent();
        if (!knowsBits) {
            return "To see the key's identifier, add the ring's --bits.";
        }
        return "The key hashes to the identifier " + Peer.text(format.space().hash(answered.key()))
                + answered.answer()
                        .owner()
                        .map(owner -> ", and its owner has the identifier " + owner)
                        .orElse("") + ".";
    }

    private RequestTable request(Answered answered) {
        RequestTable table = new RequestTable(member -> member.address().toString());
        table.add(node.toString(), answered);
        return table;
    }

    @Override
    public ImmutableList<Section> sections() {
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        if (progress.keys() > 1) {
            sections.add(Facts.of(
                    "answers",
                    "answers",
                    Facts.fact("keys", progress.keys()),
                    Facts.fact("answered", progress.answered()),
                    Facts.fact("failed", progress.failed())));
        }
        answer.ifPresent(one -> {
            sections.add(request(one).table());
            one.answer().owner().ifPresent(owner -> sections.add(lookup(one.answer(), owner)));
            sections.add(value(one.answer()));
        });
        return sections.build();
    }

    private static Section lookup(Performed answer, Peer owner) {
        int hops = answer.path().size();
        return Facts.of(
                "lookup",
                "lookup",
                Facts.fact("owner", owner.address()),
                Facts.fact("hops", hops),
                Facts.fact("counted", "without the owner"),
                Facts.fact("timeouts", answer.timeouts()));
    }

    private static Section value(Performed answer) {
        return new Facts(
                "value",
                "value",
                answer.value()
                        .map(columns -> columns.entrySet().stream()
                                .map(column -> new Fact(column.getKey(), column.getKey(), column.getValue()))
                                .collect(ImmutableList.toImmutableList()))
                        .orElse(ImmutableList.of()));
    }
}
