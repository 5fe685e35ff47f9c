package dsim.scenarios.cli.console;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Algorithm;
import dsim.reports.print.PlainText;
import dsim.scenarios.compile.FaultType;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunReport;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes a run in sentences: those of the algorithms, and the faults of the network. */
public final class Narration implements TraceSink {

    /** Receives the sentences. */
    @FunctionalInterface
    public interface Output {

        /**
         * Prints a sentence.
         *
         * @param sentence the sentence; untrusted text in it may contain line breaks
         * @param details lines below the sentence
         */
        void print(long nanos, String sentence, ImmutableList<String> details);
    }

    private static final int TIME = 11;

    /** Describes the events of a node. */
    private record Narrator(Algorithm<?, ?, ?> algorithm, Function<TraceEvent, Optional<String>> sentence) {}

    private final ImmutableMap<Address, Narrator> narrators;

    private final Output output;
    private Runnable before = () -> {};

    /** Prints the sentences in lines that fit a terminal. */
    public Narration(Scenario scenario, PrintWriter out) {
        this(scenario, (nanos, sentence, details) -> print(nanos, sentence, details, out));
    }

    public Narration(Scenario scenario, Output output) {
        ImmutableMap.Builder<Address, Narrator> byNode = ImmutableMap.builder();
        for (Algorithm<?, ?, ?> algorithm : scenario.algorithms()) {
            Narrator narrator = new Narrator(algorithm, algorithm.narrator());
            scenario.groupsThatRun(algorithm).stream()
                    .flatMap(group -> group.addresses().stream())
                    .forEach(node -> byNode.put(node, narrator));
        }
        this.narrators = byNode.buildOrThrow();
        this.output = output;
    }

    /** Sets an action to run before each sentence, such as clearing a status line. */
    public Narration before(Runnable action) {
        before = action;
        return this;
    }

    @Override
    public void on(TraceEvent event) {
        switch (event.kind()) {
            case FAULT -> printFault(event, " begins");
            case FAULT_END -> printFault(event, " is over");
            default -> {
                Narrator narrator = narrators.get(event.node());
                if (narrator != null) {
                    narrator.sentence()
                            .apply(event)
                            .or(() -> hostEvent(event))
                            .ifPresent(sentence -> print(
                                    event.timeNanos(),
                                    sentence,
                                    narrator.algorithm().details(event)));
                }
            }
        }
    }

    /** The default description of an event that the algorithm does not describe. */
    private static Optional<String> hostEvent(TraceEvent event) {
        String node = event.node().host();
        return switch (event.kind()) {
            case CRASH -> Optional.of(node + " crashes");
            case PAUSE -> Optional.of(node + " pauses");
            case RESUME -> Optional.of(node + " resumes");
            default -> Optional.empty();
        };
    }

    /** Prints a network fault. Faults of nodes are described by the events of the nodes. */
    private void printFault(TraceEvent event, String how) {
        String text = event.subject().toString();
        boolean isOfNodes = Stream.of(FaultType.CRASH, FaultType.RESTART, FaultType.PAUSE)
                .anyMatch(word -> text.startsWith(word + " "));
        if (!isOfNodes) {
            print(event.timeNanos(), text + how, ImmutableList.of());
        }
    }

    private void print(long nanos, String sentence, ImmutableList<String> details) {
        before.run();
        output.print(nanos, sentence, details);
    }

    /** Prints a sentence. Line breaks are escaped, so that untrusted text cannot forge a line. */
    private static void print(long nanos, String sentence, ImmutableList<String> details, PrintWriter out) {
        String margin = PlainText.rightAligned(RunReport.time(nanos), TIME) + "  ";
        for (String line : PlainText.wrapped(PlainText.escaped(sentence), PlainText.WIDTH - margin.length())) {
            out.print(margin + line + "\n");
            margin = " ".repeat(margin.length());
        }
        PlainText below = new PlainText();
        details.forEach(below::quote);
        out.print(below);
    }
}
