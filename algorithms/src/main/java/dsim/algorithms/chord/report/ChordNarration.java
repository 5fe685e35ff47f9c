package dsim.algorithms.chord.report;

import dsim.algorithm.Sentences;
import dsim.algorithms.chord.protocol.ChordObservation.Answered;
import dsim.algorithms.chord.protocol.ChordObservation.Fingers;
import dsim.algorithms.chord.protocol.ChordObservation.Joined;
import dsim.algorithms.chord.protocol.ChordObservation.Left;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.LookedUp;
import dsim.algorithms.chord.protocol.ChordObservation.NotJoined;
import dsim.algorithms.chord.protocol.ChordObservation.Progress;
import dsim.algorithms.chord.protocol.Peer;
import dsim.document.Numbers;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Describes a run in sentences.
public final class ChordNarration {

    private static final int SHOWN = 3;

    public static final Sentences SENTENCES = new ChordNarration(MemberNames.BY_ADDRESS).sentences(host -> host);

    private final MemberNames names;

    ChordNarration(MemberNames names) {
        this.names = names;
    }

    /// The sentences, in which a function says how to call the node of an event.
    Sentences sentences(UnaryOperator<String> nodeNames) {
        return new Sentences()
                .on(Linked.class, this::linked)
                .on(
                        Fingers.class,
                        (node, table) -> table.fingers().isEmpty()
                                ? ""
                                : names.withId(node, table.self()) + " has fingers "
                                        + table.fingers().stream()
                                                .map(names::withId)
                                                .collect(Collectors.joining(", ")))
                .on(
                        LookedUp.class,
                        (node, lookup) -> nodeNames.apply(node) + " finds that "
                                + lookup.owner().map(names::of).orElse("no member") + " owns "
                                + Peer.text(lookup.id())
                                + (lookup.path().isEmpty() ? "" : ", by asking " + names(lookup.path()))
                                + (lookup.timeouts() == 0
                                        ? ""
                                        : "; " + Numbers.counted(lookup.timeouts(), "member") + " did not answer"))
                .on(
                        Answered.class,
                        (node, answered) -> nodeNames.apply(node) + ": " + answered.request() + " " + answered.key()
                                + (answered.keys() == 1 ? "" : " and " + Numbers.counted(answered.keys() - 1, "other"))
                                + (answered.answer().isOk() ? result(answered) : ": the owner does not answer"))
                .on(Progress.class, (_, progress) -> stored(progress))
                .on(Left.class, (node, left) -> names.withId(node, left.self()) + " is no longer a member")
                .on(
                        Joined.class,
                        (node, joined) ->
                                names.withId(node, joined.self()) + " has joined and updated all finger tables")
                .on(NotJoined.class, (node, none) -> nodeNames.apply(node) + " cannot join: " + none.reason());
    }

    private static String stored(Progress progress) {
        if (progress.keys() == 1) {
            return "";
        }
        return progress.answered() + " of " + progress.keys() + " keys are stored"
                + (progress.failed() == 0 ? "" : ", but for " + progress.failed());
    }

    /// The neighbours of a node, as a clause.
    String linked(String node, Linked linked) {
        String member = names.withId(node, linked.self());
        boolean isOwnSuccessor = linked.successors().equals(List.of(linked.self()));
        if (isOwnSuccessor && linked.predecessor().isEmpty()) {
            return member + " is a ring of one member";
        }
        String predecessor = linked.predecessor()
                .map(peer -> "predecessor " + names.of(peer))
                .orElse("no predecessor yet");
        String successors = isOwnSuccessor
                ? "is its own successor"
                : "successors "
                        + names(linked.successors().stream().limit(SHOWN).toList());
        return member + " has " + predecessor + " and " + successors;
    }

    private static String result(Answered answered) {
        return answered.answer()
                .value()
                .map(value ->
                        " = " + (value.size() == 1 ? value.values().asList().getFirst() : value))
                .orElse(answered.request().equals("get") ? ": there is no value" : "");
    }

    private String names(List<Peer> peers) {
        return peers.stream().map(names::of).collect(Collectors.joining(", "));
    }
}
