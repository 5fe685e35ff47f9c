package dsim.scenarios.run.trail;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.check.Property;
import dsim.check.Verdict;
import dsim.document.Numbers;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.network.DropReason;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.WatchRule;
import dsim.scenarios.run.text.RunText;
import dsim.sim.socket.ConnectionSink.Incident;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Puts the steps of a trail into words.
final class StepText {

    private static final int CONTENT_MIN = 30;

    private final FailedRun run;
    private final Faults faults;
    private final Complaint complaint;
    private final MessageText texts;
    private final List<String> values;
    private final List<Step> crashes;
    private final SenderFields senderFields;

    private final Map<Step, String> narration = new HashMap<>();
    private final Set<Step> passedOver = new HashSet<>();

    StepText(
            FailedRun run,
            List<Step> recorded,
            Faults faults,
            Complaint complaint,
            MessageText texts,
            List<String> values) {
        this.run = run;
        this.faults = faults;
        this.complaint = complaint;
        this.texts = texts;
        this.values = values;
        this.crashes = recorded.stream().filter(step -> step.is(Kind.CRASH)).toList();
        this.senderFields = new SenderFields(recorded, texts);

        run.scenario().algorithms().forEach(algorithm -> narrate(algorithm, recorded));
    }

    /// Lets an algorithm describe its own observations. Its narrator may keep state, so it reads the other events too.
    private void narrate(AlgorithmDefinition<?, ?, ?> algorithm, List<Step> recorded) {
        Set<Address> nodes = run.scenario().groupsThatRun(algorithm).stream()
                .flatMap(group -> group.addresses().stream())
                .collect(ImmutableSet.toImmutableSet());
        Function<TraceEvent, Optional<String>> narrator = algorithm.narrator();
        for (Step step : recorded) {
            if (nodes.contains(step.node())
                    && !(step.subject() instanceof Incident)
                    && (step.atNanos() <= run.failure().atNanos() || complaint.endings.contains(step))) {
                try {
                    Optional<String> sentence = narrator.apply(step.event);
                    if (step.is(Kind.OBSERVATION) && algorithm.hasNarrator()) {
                        sentence.ifPresentOrElse(told -> narration.put(step, told), () -> passedOver.add(step));
                    }
                } catch (RuntimeException _) {
                    return; // the narrator needs an event that was not kept, so later observations are shown with their
                    // fields
                }
            }
        }
    }

    /// Whether a step is an observation that the algorithm's narrator does not tell, and that the failed check does not
    /// object to.
    boolean isInternal(Step step) {
        boolean isObjectedTo =
                complaint.quoted.contains(step) || (!complaint.isOmission && complaint.facts.contains(step));
        return passedOver.contains(step) && predicate(step).isEmpty() && !isObjectedTo;
    }

    /// Whether a step can join a row: a crash that is like the others, or an equal message at that time, from or to the
    /// same node.
    boolean fitsInto(List<Step> row, Step next) {
        Step first = row.getFirst();
        if (first.is(Kind.CRASH) && next.is(Kind.CRASH)) {
            return first.atNanos() == next.atNanos() && crash(first, true).equals(crash(next, true));
        }
        return first.isMessage()
                && next.isMessage()
                && first.phase == next.phase
                && RunText.time(first.atNanos()).equals(RunText.time(next.atNanos()))
                && texts.of(first).equals(texts.of(next))
                && fate(first).equals(fate(next))
                && (row.stream()
                                .allMatch(step -> step.origin.coincidesWith(next.origin)
                                        && !step.receiver().equals(next.receiver()))
                        || row.stream()
                                .allMatch(step -> step.receiver().equals(next.receiver())
                                        && !step.sender().equals(next.sender())));
    }

    /// Describes one step, or several messages that share a row, in about a given number of characters.
    String of(List<Step> row, int length) {
        Step first = row.getFirst();
        if (first.is(Kind.CRASH)) {
            return names(row, Step::node) + crash(first, row.size() == 1);
        } else if (!first.isMessage()) {
            return MessageText.shortened(sentence(first), length, values);
        }
        String link = names(row, Step::sender) + " -> " + names(row, Step::receiver) + ": ";
        String fate = fate(first);
        String content = texts.withoutBookkeeping(first);
        if (link.length() + content.length() + fate.length() > Trail.WIDTH) {
            content = senderFields.removeFrom(content);
        }
        return link
                + MessageText.shortened(content, Math.max(CONTENT_MIN, length - link.length() - fate.length()), values)
                + fate;
    }

    private static String crash(Step crash, boolean isSingular) {
        String restart = crash.end
                .map(start ->
                        (isSingular ? ", and restarts at " : ", and restart at ") + RunText.time(start.timeNanos()))
                .orElse("");
        if (crash.subject() == FaultKind.POWER_LOSS) {
            return (isSingular ? " loses power" : " lose power") + restart;
        }
        return (isSingular ? " crashes" : " crash") + restart;
    }

    private static String names(List<Step> row, Function<Step, Address> node) {
        return row.stream().map(node).map(Address::host).distinct().collect(Collectors.joining(", "));
    }

    /// If something did not happen, it matters which messages the nodes keep repeating.
    private boolean countsRepetitions(Step message) {
        return complaint.isOmission && values.isEmpty() && message.repetitionsInPhase > 1;
    }

    /// Whether a step is a printed line that only repeats a message of its node.
    boolean isEcho(Step step, Step shown) {
        return step.subject() instanceof ProgramObservation.Output
                && !complaint.facts.contains(step)
                && shown.isMessage()
                && (step.coincidesWith(shown) || step.coincidesWith(shown.origin))
                && Words.areAllIn(texts.of(step), texts.of(shown));
    }

    /// Whether two messages belong to the same series of repetitions, for which one row is enough.
    boolean areOneSeries(Step one, Step other) {
        return countsRepetitions(one)
                && countsRepetitions(other)
                && one.phase == other.phase
                && one.channel().equals(other.channel())
                && one.subject().equals(other.subject());
    }

    private String fate(Step message) {
        List<String> notes = new ArrayList<>();
        if (message.isFirstPart) {
            notes.add("first part of a split write");
        }
        message.rest.ifPresent(rest -> notes.add(
                complaint.isFatal(message)
                        ? "split before " + Ascii.truncate(MessageText.ofPart(rest), CONTENT_MIN, "...'")
                        : "split"));
        if (message.isDuplicate) {
            notes.add("duplicate");
        }
        if (Faults.isLostBy(DropReason.LOSS, message) || Faults.isLostBy(DropReason.CUT, message)) {
            notes.add("lost");
        } else if (Faults.isLostBy(DropReason.DOWN, message)) {
            notes.add("lost: receiver down" + (crashesUnderWay(message) ? " on arrival" : ""));
        } else if (message.isLost()) {
            notes.add("lost: " + message.end.orElseThrow().reason());
        } else if (message.is(Kind.SEND)) {
            notes.add(faults.isHeldByTcp(message) ? "TCP waits to repeat it" : "still on its way");
        } else if (message.isLate) {
            notes.add("sent " + Numbers.seconds(Numbers.inSeconds(message.atNanos() - message.origin.atNanos()))
                    + " ago");
        }
        if (countsRepetitions(message)) {
            notes.add((message.repetitions > message.repetitionsInPhase ? "at least " : "")
                    + Numbers.grouped(message.repetitionsInPhase) + " more follow");
        }
        return notes.isEmpty() ? "" : " (" + String.join(", ", notes) + ")";
    }

    /// Whether the receiver of a lost message crashed only after the sending, so that the crash stands in a later row.
    private boolean crashesUnderWay(Step lost) {
        long lossNanos = lost.end.orElseThrow().timeNanos();
        return crashes.stream()
                .anyMatch(crash ->
                        crash.node().equals(lost.receiver()) && lost.isBefore(crash) && crash.atNanos() <= lossNanos);
    }

    private String sentence(Step step) {
        String node = step.node().host();
        Optional<String> end = step.end.map(event -> RunText.time(event.timeNanos()));
        return switch (step.event.kind()) {
            case FAULT -> fault(step);
            case PAUSE -> node + " pauses" + end.map(at -> " until " + at).orElse("");
            case START -> node + " starts";
            case PERSIST -> node + " has last saved: " + texts.of(step);

            case TIMER -> node + "'s timer fires: " + texts.of(step);
            case ACTION -> node + " gets a request: " + texts.of(step);
            case DISCONNECT -> connection(step);
            default ->
                predicate(step)
                        .map(words -> node + " " + words)
                        .or(() -> Optional.ofNullable(narration.get(step)))
                        .orElseGet(() -> node + " reports " + texts.of(step));
        };
    }

    private String fault(Step step) {
        if (step.subject() instanceof FaultReport.Line line) {
            return run.faultText().apply(line);
        }
        return "the network " + (step.subject() == Disturbance.Noise.LOSS ? "loses" : "duplicates")
                + " packets at random, throughout the run";
    }

    private static String connection(Step step) {
        String node = step.node().host();
        String peer = step.event.peer().host();
        if (step.subject() instanceof Incident incident) {
            return switch (incident) {
                case UNANSWERED -> node + " tries to connect to " + peer + ", and gets no answer";
                case ABANDONED ->
                    node + " gives up connecting to " + peer
                            + (step.origin == step
                                    ? ""
                                    : " (no answer since " + RunText.time(step.origin.atNanos()) + ")");
                case PEER_GONE -> node + "'s connection to " + peer + " ends (closed)";
            };
        }
        return node + "'s connection to " + peer + " ends ("
                + Ascii.toLowerCase(step.event.reason()).replace('_', ' ') + ")";
    }

    /// The words after the name of the node, for the observations that dsim itself defines.
    private Optional<String> predicate(Step step) {
        Object subject = step.subject();
        if (subject instanceof Property.Event event) {
            return Optional.of(event.narration());
        } else if (subject instanceof ProgramObservation.Output) {
            return Optional.of(
                    (subject instanceof ProgramObservation.Logged ? "logs '" : "prints '") + texts.of(step) + "'");
        } else if (subject instanceof ProgramObservation.Raised raised) {
            return Optional.of("runs into an error at " + raised.place());
        } else if (subject instanceof ProgramObservation.KnowsLeader knows) {
            return Optional.of(
                    switch (knows.leader()) {
                        case WatchRule.SELF -> "leads";
                        case WatchRule.NONE -> "knows no leader";
                        case WatchRule.OTHER -> "follows another node";
                        default -> "takes " + knows.leader() + " for the leader";
                    });
        } else if (subject instanceof ProgramObservation.TellsTime tells && complaint.quoted.contains(step)) {
            return Optional.of("gives '" + tells.text() + "' as its time");
        } else if (subject instanceof ProgramObservation.KnowsSuccessor knows && complaint.quoted.contains(step)) {
            return Optional.of("prints '" + knows.line() + "'");
        } else if (subject instanceof FailedRun.Promotion promotion) {
            return Optional.of("becomes " + promotion.role());
        } else if (subject instanceof OmissionRules.Silence silence) {
            return Optional.of("has sent nothing since " + RunText.time(silence.sinceNanos()));
        } else if (subject instanceof Verdict) {
            return Optional.of("throws the exception");
        }
        return Optional.ofNullable(complaint.operations.get(step)).map(QuotedOperation::words);
    }
}
