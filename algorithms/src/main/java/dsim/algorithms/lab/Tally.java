package dsim.algorithms.lab;

import com.google.common.base.Ascii;
import dsim.algorithm.local.NodeResult;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// A node's result that consists of its first findings, followed by the counts of its work.
public final class Tally implements NodeResult {

    private static final int FINDINGS_MAX = 8;
    private static final int TEXT_MAX = 80;

    private record Work(String verb, String noun) {}

    private final List<Consumer<TraceEvent>> rules = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();
    private long furtherFindings;
    private final Map<Work, Long> counts = new LinkedHashMap<>();

    /// Turns each observation of a type into a finding, such as `got no answer`. Equal findings appear once.
    public <O> Tally notes(Class<O> observation, Function<O, String> clause) {
        return when(TraceEvent.Kind.OBSERVATION, observation, seen -> note(clause.apply(seen)));
    }

    /// Counts the observations of a type. The count reads `has VERB 4 NOUNs`.
    public Tally counts(Class<?> observation, String verb, String noun) {
        return sums(observation, verb, noun, _ -> 1);
    }

    /// Like [#counts], but each observation adds its own amount.
    public <O> Tally sums(Class<O> observation, String verb, String noun, ToLongFunction<O> amount) {
        return when(TraceEvent.Kind.OBSERVATION, observation, seen -> add(verb, noun, amount.applyAsLong(seen)));
    }

    /// Like [#counts], but counts the messages of a type that the node sends.
    public Tally countsSent(Class<?> message, String verb, String noun) {
        return when(TraceEvent.Kind.SEND, message, _ -> add(verb, noun, 1));
    }

    private <S> Tally when(TraceEvent.Kind kind, Class<S> subject, Consumer<S> action) {
        rules.add(event -> {
            if (event.kind() == kind && subject.isInstance(event.subject())) {
                action.accept(subject.cast(event.subject()));
            }
        });
        return this;
    }

    private void note(String clause) {
        if (findings.contains(clause)) {
            return;
        }
        if (findings.size() < FINDINGS_MAX) {
            findings.add(clause);
        } else {
            furtherFindings++;
        }
    }

    private void add(String verb, String noun, long amount) {
        counts.merge(new Work(verb, noun), amount, Long::sum);
    }

    public static String shortened(String text) {
        return Ascii.truncate(text, TEXT_MAX, "...");
    }

    public static String quoted(String text) {
        return "'" + shortened(text) + "'";
    }

    @Override
    public void on(TraceEvent event) {
        rules.forEach(rule -> rule.accept(event));
    }

    @Override
    public List<String> clauses() {
        List<String> clauses = new ArrayList<>(findings);
        if (furtherFindings > 0) {
            clauses.add("had " + Numbers.counted(furtherFindings, "further result"));
        }
        counts.forEach((work, count) -> clauses.add("has " + work.verb() + " " + Numbers.counted(count, work.noun())));
        return clauses;
    }
}
