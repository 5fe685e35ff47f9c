package dsim.scenarios.run.trail;

import dsim.actor.Address;
import dsim.check.ClientRequest;
import dsim.check.Operation;
import dsim.check.Verdict;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What a failed check complains about: the steps at which a trail starts, and their nodes. Checks pass their facts and
/// nodes as data. A user's check or checker may only have written a message, and then the names and values in that
/// message take their place.
final class Complaint {

    private static final int NODES_MAX = 3;

    /// The facts that the check quotes, latest first. Without any, the last changes of its nodes.
    final List<Step> facts;

    /// The facts that the check itself has passed. A trail never hides them.
    final List<Step> quoted;

    /// How the programs that a checker names have ended just after the time of its failure.
    final List<Step> endings;

    /// When the first of the programs that a checker names has started; 0 for other checks.
    final long beginNanos;

    final List<Address> nodes;

    /// The quoted operations, by the step of their row: the answer of a read, and the begin of any other operation.
    final Map<Step, QuotedOperation> operations = new LinkedHashMap<>();

    /// The words of the explanation that may be values: those with a digit, and those in quotes.
    final List<String> mentioned;

    /// Whether the check failed because something did not happen, rather than at a wrong step.
    final boolean isOmission;

    final boolean isException;
    final Verdict failure;

    private final StepsToFailure steps;
    private final MessageText texts;

    Complaint(
            FailedRun run,
            List<Step> recorded,
            StepsToFailure steps,
            MessageText texts,
            List<QuotedOperation> history) {
        this.steps = steps;
        this.texts = texts;
        this.failure = run.failure();
        history.forEach(each ->
                operations.put(steps.of(each.isRead() ? each.end().orElse(each.begin()) : each.begin()), each));
        Map<String, Address> byName = new HashMap<>();
        run.scenario().groups().forEach(group -> group.addresses().forEach(node -> byName.put(node.host(), node)));
        String explanation = run.readable().apply(failure.explanation());
        List<String> words = Words.of(explanation);
        Optional<Step> wrongStep = wrongStep(run);
        isException = run.source() == FailedRun.Source.EXCEPTION
                || wrongStep
                        .filter(step -> step.subject() instanceof ProgramObservation.Raised)
                        .isPresent();
        mentioned = words.stream()
                .filter(word -> !isException
                        && !byName.containsKey(word)
                        && (Words.hasDigit(word) || explanation.contains(word + "'")))
                .distinct()
                .toList();
        List<Address> named = Stream.concat(
                        Stream.concat(Stream.of(failure.node()), failure.involved().stream()),
                        words.stream().map(word -> byName.getOrDefault(word, TraceEvent.noNode())))
                .filter(node -> !node.equals(TraceEvent.noNode()))
                .distinct()
                .limit(NODES_MAX)
                .toList();

        List<Step> found = new ArrayList<>(operations.keySet());
        quoted = failure.facts().stream().map(steps::of).toList();
        found.addAll(quoted);
        // A checker judges programs. The last changes of dsim's own nodes belong to their talks with other programs.
        boolean isOfChecker = run.source() == FailedRun.Source.CHECKER;
        List<Address> programs = named.stream()
                .filter(node -> isOfChecker && steps.programs.contains(node))
                .toList();
        List<Address> suspects = programs.isEmpty() ? named : programs;
        beginNanos = programs.stream()
                .flatMap(node -> steps.at(node).stream()
                        .filter(step -> step.is(Kind.START))
                        .limit(1))
                .mapToLong(Step::atNanos)
                .min()
                .orElse(0);
        endings = programs.stream()
                .flatMap(node -> ending(node, recorded).stream())
                .toList();
        if (isOfChecker) {
            found.addAll(mentionedLines(suspects));
        }
        isOmission = found.size() < 2 && wrongStep.isEmpty();
        if (found.isEmpty() && run.source() != FailedRun.Source.METRIC) {
            found.addAll(inPlaceOfFacts(wrongStep, suspects));
        }
        facts = found.stream().sorted(Step.IN_ORDER.reversed()).toList();
        nodes = Stream.concat(named.stream(), found.stream().map(Step::node))
                .distinct()
                .toList();
    }

    /// The exception and the exit with which a program has given up instead of sending its next message, and the
    /// connection that had ended before them. A checker sees neither, so it dates its failure earlier.
    private List<Step> ending(Address node, List<Step> recorded) {
        List<Step> ending = new ArrayList<>();
        Optional<Step> disconnection = Optional.empty();
        for (Step step : recorded) {
            if (!step.node().equals(node) || step.atNanos() <= failure.atNanos()) {
                continue;
            }
            if (step.is(Kind.SEND) || step.is(Kind.CRASH)) {
                break;
            } else if (step.is(Kind.DISCONNECT) && ending.isEmpty()) {
                disconnection = Optional.of(step);
            } else if (step.subject() instanceof ProgramObservation.Exited
                    || (step.subject() instanceof ProgramObservation.Raised && ending.isEmpty())) {
                ending.add(step);
            }
        }
        if (!ending.isEmpty()) {
            disconnection.ifPresent(ending::add);
        }
        return ending;
    }

    /// For each node, the line that best matches a checker's message, and an earlier line that the first may
    /// contradict.
    private List<Step> mentionedLines(List<Address> named) {
        List<Step> lines = (named.isEmpty() ? likelyNodes() : named)
                .stream()
                        .flatMap(node -> mostMentioned(steps.at(node).reversed().stream()
                                        .filter(step -> step.subject() instanceof ProgramObservation.Output))
                                .stream())
                        .toList();
        return Stream.concat(lines.stream(), lines.stream().limit(1).flatMap(line -> counterpart(line).stream()))
                .distinct()
                .toList();
    }

    /// The wrong step with its counterpart, and the last changes of the other nodes.
    private List<Step> inPlaceOfFacts(Optional<Step> wrongStep, List<Address> named) {
        List<Step> found = new ArrayList<>();
        wrongStep.ifPresent(found::add);
        wrongStep.flatMap(this::counterpart).ifPresent(found::add);
        for (Address node : named.isEmpty() && found.isEmpty() ? likelyNodes() : named) {
            if (!isException && found.stream().noneMatch(step -> step.node().equals(node))) {
                lastChange(node).ifPresent(found::add);
            }
        }
        return found;
    }

    /// The step at which the check failed, unless it failed at a deadline or at the end of the run.
    private Optional<Step> wrongStep(FailedRun run) {
        if (run.source() == FailedRun.Source.EXCEPTION) {
            return Optional.of(new Step(
                    new TraceEvent().set(Kind.OBSERVATION, failure.atNanos(), failure.node(), failure),
                    Long.MAX_VALUE));
        }
        return failure.cause()
                .filter(cause -> cause.kind() == Kind.OBSERVATION && cause.timeNanos() == failure.atNanos())
                .map(steps::of);
    }

    /// The earlier observation of the same type that shares the most values with the explanation.
    private Optional<Step> counterpart(Step wrong) {
        return mostMentioned(steps.all.reversed().stream()
                .filter(step -> step.isBefore(wrong)
                        && step.is(Kind.OBSERVATION)
                        && step.type().equals(wrong.type())));
    }

    private Optional<Step> mostMentioned(Stream<Step> observations) {
        return observations
                .filter(step -> mentions(step) > 0)
                .reduce((best, next) -> mentions(next) > mentions(best) ? next : best);
    }

    /// The total length of the mentioned words in a step. A short word may be there by chance.
    private long mentions(Step step) {
        return mentioned.stream()
                .filter(word -> Words.contains(texts.of(step), word))
                .mapToLong(String::length)
                .sum();
    }

    /// The nodes to look at if the check names none. That is the node that has last reported a mentioned value.
    /// Otherwise, they are the running node that has been silent for the longest time, since it may have been left
    /// behind, and the running node that reported last.
    private List<Address> likelyNodes() {
        Optional<Step> match = mostMentioned(steps.all.reversed().stream().filter(Complaint::isReport))
                .filter(step -> mentions(step) > 2);
        Map<Address, Long> lastReportNanos = new LinkedHashMap<>();
        for (Step step : steps.all) {
            if (step.is(Kind.CRASH) || step.subject() instanceof ProgramObservation.Exited) {
                lastReportNanos.remove(step.node());
            } else if (step.is(Kind.START) || isReport(step)) {
                lastReportNanos.put(step.node(), step.atNanos());
            }
        }
        if (match.isPresent() || lastReportNanos.isEmpty()) {
            return match
                    .or(() -> steps.all.reversed().stream()
                            .filter(Complaint::isReport)
                            .findFirst())
                    .stream()
                    .map(Step::node)
                    .toList();
        }
        List<Address> running = lastReportNanos.keySet().stream()
                .sorted(Comparator.<Address>comparingLong(node -> lastReportNanos.getOrDefault(node, 0L))
                        .thenComparingInt(node -> steps.sentBy(node).size()))
                .toList();
        return Stream.of(running.getFirst(), running.getLast()).distinct().toList();
    }

    /// Whether a step is a line of a program, or an observation of an actor other than a client's operation.
    static boolean isReport(Step step) {
        Object subject = step.subject();
        return step.is(Kind.OBSERVATION)
                && !(subject instanceof Operation)
                && !(subject instanceof ClientRequest)
                && (!(subject instanceof ProgramObservation)
                        || (subject instanceof ProgramObservation.Output output
                                && !output.line().isBlank()));
    }

    /// The last report of a node that was no mere repetition. If a program reports its leader, only these reports
    /// count.
    private Optional<Step> lastChange(Address node) {
        List<Step> latestFirst = steps.at(node).reversed();
        List<Step> reports = latestFirst.stream()
                .filter(step -> step.subject() instanceof ProgramObservation.KnowsLeader)
                .toList();
        if (reports.isEmpty()) {
            reports = latestFirst.stream().filter(Complaint::isReport).toList();
        }
        Optional<Step> start =
                latestFirst.stream().filter(step -> step.is(Kind.START)).findFirst();
        long startIndex = start.map(step -> step.index).orElse(0L);
        int change = 0;
        while (change + 1 < reports.size()
                && reports.get(change + 1).index > startIndex
                && reports.get(change + 1).subject().equals(reports.getFirst().subject())) {
            change++;
        }
        return reports.stream().skip(change).findFirst().or(() -> start);
    }

    /// Whether a node has run into its exception while it handled an input.
    boolean isFatal(Step input) {
        return isException
                && facts.stream().anyMatch(fact -> steps.trigger(fact).equals(Optional.of(input)));
    }

    /// The step at which a fact became certain. For an operation, that is its answer.
    Step completion(Step fact) {
        return Optional.ofNullable(operations.get(fact))
                .flatMap(QuotedOperation::end)
                .map(steps::of)
                .orElse(fact);
    }
}
