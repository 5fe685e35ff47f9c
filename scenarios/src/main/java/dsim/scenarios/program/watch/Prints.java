package dsim.scenarios.program.watch;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.CheckDefinition;
import dsim.algorithm.Deployment;
import dsim.algorithm.SharedAggregates;
import dsim.check.Basis;
import dsim.check.Condition;
import dsim.check.Doubt;
import dsim.check.Judged;
import dsim.check.Trigger;
import dsim.document.Numbers;
import dsim.node.Behaviour;
import dsim.scenarios.program.CheckKind;
import dsim.scenarios.program.LinePattern;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramSettings;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The checks `{prints: TEXT}` and `{never-prints: TEXT}` on the lines that programs print or log.
///
/// @param nodes whose lines count; empty: any node
/// @param times how many lines have to match at least
/// @param since in an `eventually`, a line has to be newer than this event, even if random faults move the deadline
public record Prints(LinePattern pattern, Who who, ImmutableList<Address> nodes, int times, Trigger since)
        implements BiFunction<Deployment<ProgramSettings>, SharedAggregates, Condition>, CheckKind {

    public static final String DOC =
            "a program has printed a matching line; 'each' demands it of a whole group, 'times' "
                    + "several times, and 'never-prints' is the opposite."
                    + " Only 'never-prints' can be vacuous, which happens if the nodes print nothing or give up";

    private static final int NEAREST = 3;

    /// The nodes that have to print the line.
    public enum Who {
        ANY,
        EACH,
        NONE
    }

    /// The check as the expectations of a scenario hold it.
    public CheckDefinition<ProgramSettings> definition() {
        String separator = who == Who.EACH ? " and " : " or ";
        String where = nodes.isEmpty()
                ? ""
                : nodes.stream().map(Address::host).collect(Collectors.joining(separator, " on ", ""));
        return new CheckDefinition<>(
                (who == Who.NONE ? "never-prints '" : "prints '") + pattern + "'"
                        + (times > 1 ? " " + times + " times" : "") + where,
                DOC,
                this);
    }

    @Override
    public boolean readsLines() {
        return true;
    }

    @Override
    public Optional<CheckDefinition<ProgramSettings>> forLinesSince(Trigger event) {
        return Optional.of(new Prints(pattern, who, nodes, times, event).definition());
    }

    @Override
    public boolean awaitsOutput() {
        return who != Who.NONE;
    }

    @Override
    public boolean restsOn(Doubt doubt) {
        return doubt.about().contains(Basis.Common.LINE_ENDS) && reads(doubt.node());
    }

    @Override
    public boolean forbidsLinesOf(Address node) {
        return who == Who.NONE && reads(node);
    }

    @Override
    public boolean demands(Address node, String line) {
        return who != Who.NONE && reads(node) && pattern.isIn(line);
    }

    private boolean reads(Address node) {
        return nodes.isEmpty() || nodes.contains(node);
    }

    @Override
    public boolean needsEverything() {
        return who == Who.NONE;
    }

    @Override
    public Condition apply(Deployment<ProgramSettings> run, SharedAggregates shared) {
        return new Matches(run.config().edition(), Trigger.START_OF_RUN);
    }

    private final class Matches implements Condition, StateSink {

        private final ProgramSettings.Edition edition;
        private final LinePattern sought;

        /// A line counts only if it is printed after the latest trigger.
        private final Trigger newerThan;

        private final Map<Address, Integer> counts = new HashMap<>();
        private final Map<Address, NearestLines> nearest = new HashMap<>();
        private final Set<Address> withUnclearLines = new HashSet<>();
        private Copies<Address> copies;
        private Optional<Address> printer = Optional.empty();
        private String line = "";
        private long lines;
        private boolean hasOlderLine;

        Matches(ProgramSettings.Edition edition, Trigger newerThan) {
            this.edition = edition;
            this.copies = new Copies<>(edition);
            this.sought = pattern.in(edition);
            this.newerThan = newerThan;
        }

        @Override
        public Condition after(Trigger trigger) {
            if (!edition.has(Behaviour.FRESH_LINES_WHEN_CALM)) {
                return trigger.equals(Trigger.CALM) ? this : new Matches(edition, trigger);
            }
            return new Matches(edition, trigger.equals(Trigger.CALM) ? since : trigger);
        }

        @Override
        public void on(TraceEvent event) {
            if (event.subject() instanceof ProgramObservation.Output output) {
                onLine(
                        event.node(),
                        output instanceof ProgramObservation.Logged logged
                                        && edition.has(Behaviour.COPIED_LINES_COUNT_ONCE)
                                ? logged.file()
                                : "",
                        output,
                        event.timeNanos());
            } else if (event.subject() instanceof ProgramObservation.Preempted) {
                copies.onInterruption(event.timeNanos());
            } else if (newerThan.isAt(event)
                    || (newerThan.equals(Trigger.CALM) && event.kind() == TraceEvent.Kind.FAULT_END)) {
                hasOlderLine |= !counts.isEmpty() && edition.has(Behaviour.FRESH_LINES_WHEN_CALM);
                counts.clear();
                withUnclearLines.clear();
                copies = new Copies<>(edition);
                printer = Optional.empty();
            }
        }

        private void onLine(Address by, String file, ProgramObservation.Output output, long nowNanos) {
            String text = output.line();
            Address counted = who == Who.EACH ? by : TraceEvent.noNode();
            if (count(counted) >= times || !reads(by)) {
                return;
            }
            lines++;
            if (sought.isIn(text)) {
                Copies.Kind kind = copies.add(file, by, nowNanos);
                if (kind == Copies.Kind.UNCLEAR) {
                    withUnclearLines.add(counted);
                } else if (kind != Copies.Kind.COPY) {
                    counts.merge(counted, 1, Integer::sum);
                }
                printer = Optional.of(by);
                line = output.shown();
            } else if (who != Who.NONE) {
                nearest(counted).offer(text);
            }
        }

        private int count(Address counted) {
            return counts.getOrDefault(counted, 0);
        }

        private NearestLines nearest(Address counted) {
            return nearest.computeIfAbsent(counted, _ -> new NearestLines(sought, NEAREST));
        }

        /// A node that has too few lines. Where the lines of all count together, they belong to no node.
        private Optional<Address> lacking() {
            return (who == Who.EACH ? nodes.stream() : Stream.of(TraceEvent.noNode()))
                    .filter(node -> count(node) < times)
                    .findFirst();
        }

        @Override
        public boolean holds() {
            return lacking().isPresent() == (who == Who.NONE);
        }

        @Override
        public Optional<Judged> judged() {
            return edition.has(Behaviour.COUNTED_EVIDENCE) ? Optional.of(new Judged(lines, "line")) : Optional.empty();
        }

        @Override
        public String explanation() {
            return lacking()
                    .map(this::shortfall)
                    .orElseGet(() -> (who == Who.EACH ? "all have printed it, last " : "") + node().host()
                            + (who == Who.EACH ? ": '" : " printed '") + line + "'");
        }

        @Override
        public String advice() {
            return "Make sure that the program starts and prints at least one line";
        }

        private String shortfall(Address counted) {
            if (who == Who.NONE && count(counted) == 0) {
                return lines == 0 ? "no line was printed at all" : "no such line among " + Numbers.grouped(lines);
            }
            String found =
                    count(counted) == 0 ? "no such line" : "only " + count(counted) + " of " + times + " such lines";
            String verb = count(counted) > 1 ? " were" : " was";
            String lastEvent = newerThan.equals(Trigger.CALM) ? "fault" : newerThan.word();
            return (who == Who.EACH ? counted.host() + " printed " + found : found + verb + " printed")
                    + (hasOlderLine ? " after the last " + lastEvent : "")
                    + (withUnclearLines.contains(counted)
                            ? "; later lines were not counted, because they may be copies between the screen and a file"
                            : "")
                    + (who == Who.NONE || count(counted) > 0
                            ? ""
                            : nearest(counted).clause("line"));
        }

        @Override
        public Address node() {
            Optional<Address> blamed = who == Who.EACH ? lacking() : Optional.empty();
            return blamed.or(() -> printer).or(() -> nodes.stream().findFirst()).orElse(TraceEvent.noNode());
        }
    }
}
