package dsim.algorithms.bitcoin.report;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Reject;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.PeerReacted;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.SubmissionFailed;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Submitting;
import dsim.algorithms.bitcoin.protocol.client.Failure;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockRejected;
import dsim.document.Column;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What peers do with the versions of a block that one client submits, and the reasons that they give.
public final class Reactions implements StateSink {

    private record Row(
            Address peer,
            String version,
            String reaction,
            Optional<PeerReacted> reacted,
            Optional<String> reason,
            String details) {}

    private final List<Row> rows = new ArrayList<>();
    private final Set<String> crashedHosts = new HashSet<>();
    private final Set<String> crashedDuringSubmission = new HashSet<>();
    private Optional<Submitting> submission = Optional.empty();

    /// Bitcoin Core sends no reason, but a node of the same run reports it, as Core does in its log.
    private Optional<BlockRejected> logged = Optional.empty();

    /// Why the peer has rejected the last tampered version that it has judged, as a sentence.
    private Optional<String> lastRejection = Optional.empty();

    private boolean isAnyAccepted;

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.CRASH) {
            crashedHosts.add(event.node().host());
            crashedDuringSubmission.add(event.node().host());
        } else if (event.subject() instanceof Submitting next) {
            submission = Optional.of(next);
            crashedDuringSubmission.clear();
            logged = Optional.empty();
        } else if (event.subject() instanceof BlockRejected rejected && logged.isEmpty()) {
            logged = submission
                    .filter(sent -> sent.content().equals(rejected.content()))
                    .map(_ -> rejected);
        } else if (event.subject() instanceof PeerReacted reacted) {
            add(reacted);
        } else if (event.subject() instanceof SubmissionFailed failed) {
            rows.add(new Row(
                    failed.peer(),
                    failed.offer(),
                    "not-submitted",
                    Optional.empty(),
                    Optional.empty(),
                    Failure.withoutGuess(failed.sentence())));
        }
    }

    private void add(PeerReacted reacted) {
        Optional<String> reject = reacted.reject().map(Reject::reason);
        // If the peer has passed the block on, a rejection comes from another node.
        Optional<BlockRejected> own = reacted.wasAnnounced() ? Optional.empty() : logged;
        Optional<String> reason =
                reject.or(() -> own.map(rejected -> rejected.misbehavior().inWords()));
        boolean isLostInCrash = reason.isEmpty()
                && !reacted.wasAnnounced()
                && crashedDuringSubmission.contains(reacted.peer().host());
        if (!isLostInCrash && submission.filter(Submitting::isTampered).isPresent()) {
            lastRejection = reason.map(why -> reacted.peer().name() + " rejects the tampered block: " + why + ".");
            isAnyAccepted |= reacted.wasAnnounced();
        }
        rows.add(new Row(
                reacted.peer(),
                reacted.offer(),
                word(reacted.outcome()),
                Optional.of(reacted),
                reason,
                (isLostInCrash
                                ? reacted.peer().name() + " has crashed before its verdict"
                                : BitcoinNarration.reaction(reacted))
                        + own.map(rejected -> "; its log says: " + rejected.evidence())
                                .orElse("")));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    int count() {
        return rows.size();
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    /// Whether the peer has accepted a tampered version, or has given a reason against the last tampered version.
    boolean isConclusive() {
        return isAnyAccepted || lastRejection.isPresent();
    }

    boolean isAnyAccepted() {
        return isAnyAccepted;
    }

    /// The sentence about the last rejection; empty if there is none.
    String rejection() {
        return lastRejection.orElse("");
    }

    private boolean hasPeerCrashed() {
        return rows.stream().anyMatch(row -> crashedHosts.contains(row.peer.host()));
    }

    /// Whether the peer has crashed without judging any version.
    boolean areLostInCrash() {
        return hasPeerCrashed() && !isAnyAccepted && rows.stream().allMatch(row -> row.reason.isEmpty());
    }

    /// One line for each version and verdict, even if a restarted client has submitted the version again.
    Table brief() {
        Map<List<String>, Row> distinct = new LinkedHashMap<>();
        rows.forEach(row -> distinct.putIfAbsent(List.of(row.version, verdict(row)), row));
        return Table.of("", "Verdicts of the peer", distinct.values())
                .words("", "version", Row::version)
                .words(
                        "",
                        rows.isEmpty()
                                ? "verdict"
                                : "verdict of " + rows.getFirst().peer.name(),
                        this::verdict)
                .build();
    }

    private String verdict(Row row) {
        return row.reason
                .map(reason -> "rejected: " + reason)
                .orElse(row.reacted.isEmpty() ? "not submitted: " + row.details : row.details);
    }

    Table table() {
        return Table.of("peers", "Reactions of peers", rows)
                .words("peer", "peer", row -> row.peer.name())
                .words("block", "version", Row::version)
                .words("reaction", "reaction", Row::reaction)
                .words("hash", "", row -> row.reacted.map(PeerReacted::hash))
                .words(
                        "reject",
                        "",
                        row -> row.reacted.flatMap(PeerReacted::reject).map(Reject::reason))
                .words("reason", "", Row::reason)
                .with(Column.below("sentence", "details"), Row::details)
                .build();
    }

    /// Adds JSON fields to each row of the [#table], for the facts that its details give only in words.
    Section conduct() {
        return new Value.Fields(() -> ImmutableMap.of(
                        "peers",
                        Lists.transform(
                                rows, row -> row.reacted.map(Reactions::conduct).orElse(ImmutableMap.of()))))
                .asSection();
    }

    private static ImmutableMap<String, Object> conduct(PeerReacted reacted) {
        ImmutableMap.Builder<String, Object> fields = ImmutableMap.<String, Object>builder()
                .put("asked-for", reacted.wasRequested())
                .put("announced", reacted.wasAnnounced())
                .put("kept", word(reacted.retrieval()));
        reacted.disconnectedAfter()
                .ifPresent(after -> fields.put("disconnected-after-seconds", Numbers.inSeconds(after.toNanos())));
        return fields.buildOrThrow();
    }
}
