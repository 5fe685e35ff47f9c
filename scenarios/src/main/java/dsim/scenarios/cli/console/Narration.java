package dsim.scenarios.cli.console;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.reports.print.PlainText;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.narration.Narrator;
import dsim.scenarios.run.RunReport;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Prints the sentences of a {@link Narrator} as the events happen. */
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

    private final Narrator narrator;
    private final Output output;
    private ImmutableMap<String, Address> real = ImmutableMap.of();
    private Function<TraceEvent, Optional<String>> further = event -> Optional.empty();
    private Runnable before = () -> {};

    /** Prints the sentences in lines that fit a terminal. */
    public Narration(Scenario scenario, Console console) {
        this(scenario, (nanos, sentence, details) -> print(nanos, sentence, details, console));
    }

    public Narration(Scenario scenario, Output output) {
        this.narrator = new Narrator(scenario);
        this.output = output;
    }

    /** Formats the sentences and discards them, for a rehearsal. */
    public static Narration unseen(Scenario scenario, Console console) {
        return to(new PrintWriter(Writer.nullWriter()), scenario, console);
    }

    /** Prints the lines that the console would get to another writer. */
    public static Narration to(PrintWriter out, Scenario scenario, Console console) {
        return new Narration(
                scenario,
                (nanos, sentence, details) ->
                        print(nanos, sentence, details, out, console.screen().width()));
    }

    /** Makes sentences say where the nodes of a live run really listen, in place of {@code at p1:1}. */
    public Narration listening(Map<String, Address> addresses) {
        real = ImmutableMap.copyOf(addresses);
        return this;
    }

    private String withRealAddresses(String sentence) {
        String text = sentence;
        for (Map.Entry<String, Address> node : real.entrySet()) {
            text = text.replace(" at " + Group.address(node.getKey()), " at " + node.getValue());
        }
        return text;
    }

    /** Sets the sentences for events about which the narrator says nothing. */
    public Narration adding(Function<TraceEvent, Optional<String>> sentences) {
        further = sentences;
        return this;
    }

    /** Sets an action to run before each sentence, such as clearing a status line. */
    public Narration before(Runnable action) {
        before = action;
        return this;
    }

    @Override
    public void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
        narrator.onPartsOfFault(parts);
    }

    @Override
    public void on(TraceEvent event) {
        narrator.sentence(event).or(() -> further.apply(event)).ifPresent(sentence -> {
            before.run();
            output.print(
                    event.timeNanos(), withRealAddresses(sentence).replace('\u00a0', ' '), narrator.details(event));
        });
    }

    /** Prints a sentence. Line breaks are escaped, so that untrusted text cannot forge a line. */
    public static void print(long nanos, String sentence, ImmutableList<String> details, Console console) {
        print(nanos, sentence, details, console.out(), console.screen().width());
    }

    private static void print(long nanos, String sentence, ImmutableList<String> details, PrintWriter out, int width) {
        String margin = PlainText.rightAligned(RunReport.time(nanos), TIME) + "  ";
        for (String line : PlainText.wrapped(PlainText.escaped(sentence), width - margin.length())) {
            out.print(margin + line + "\n");
            margin = " ".repeat(margin.length());
        }
        PlainText below = new PlainText(width);
        details.forEach(below::quote);
        out.print(below);
    }
}
