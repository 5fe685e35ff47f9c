package dsim.algorithms.uppercase;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithms.uppercase.Uppercase.ClientConfig;
import dsim.algorithms.uppercase.UppercaseObservation.Answered;
import dsim.algorithms.uppercase.UppercaseObservation.Asked;
import dsim.algorithms.uppercase.UppercaseObservation.Cut;
import dsim.algorithms.uppercase.UppercaseObservation.Failed;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Says when the clients have their answers, or why they have none. Clients with the same outcome share a sentence.
final class ClientOutcomes implements ReportObserver {

    private static final int SENTENCES_MAX = 4;
    private static final int TEXT_MAX = 80;

    private final Deployment<ClientConfig> run;
    private final Map<Address, Long> askedAtNanos = new LinkedHashMap<>();
    private final Map<Outcome, Set<String>> clients = new LinkedHashMap<>();

    private record Outcome(String transport, String words, boolean isAnswer) {}

    ClientOutcomes(Deployment<ClientConfig> run) {
        this.run = run;
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return STATE_CHANGES;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof UppercaseObservation observation) {
            switch (observation) {
                case Asked _ -> askedAtNanos.put(event.node(), event.timeNanos());
                case Answered(String text) ->
                    add(event, "has its answer", ": \"" + Ascii.truncate(text.strip(), TEXT_MAX, "…") + "\"");
                case Failed failed -> add(event, "gives up", ": " + failed.explanation());
                case Cut _ -> {} // it does not end a request
            }
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            add(event, "crashes", ", without an answer");
        }
    }

    private void add(TraceEvent event, String outcome, String detail) {
        Long since = askedAtNanos.remove(event.node());
        for (Deployment.NodeGroup<ClientConfig> group : run.groups()) {
            if (since != null && group.nodes().contains(event.node())) {

                String words =
                        outcome + " after " + Numbers.seconds(Numbers.inSeconds(event.timeNanos() - since)) + detail;
                Outcome shared =
                        new Outcome(group.config().transport().toString(), words, event.subject() instanceof Answered);
                clients.computeIfAbsent(shared, _ -> new LinkedHashSet<>())
                        .add(event.node().host());
            }
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        ImmutableList.Builder<Section> answers = ImmutableList.builder();
        if (!askedAtNanos.isEmpty()) {
            List<String> waiting =
                    askedAtNanos.keySet().stream().map(Address::host).toList();
            answers.add(Answer.problem("The run ended while " + subject(waiting)
                    + " was still waiting for its answer. For a longer run, raise the scenario's stop.at,"
                    + " and any --until or --for."));
        }
        clients.entrySet().stream()
                .sorted(Comparator.comparing(alike -> alike.getKey().isAnswer))
                .limit(SENTENCES_MAX)
                .forEach(alike -> answers.add(answer(alike.getKey(), alike.getValue())));
        return answers.build();
    }

    private static Answer answer(Outcome outcome, Set<String> names) {
        String sentence = "Over " + outcome.transport + ", " + subject(names) + " " + outcome.words + ".";
        return outcome.isAnswer ? Answer.of(sentence) : Answer.problem(sentence);
    }

    private static String subject(Collection<String> names) {
        if (names.size() == 1) {
            return names.iterator().next();
        }
        return "each of " + (names.size() == 2 ? String.join(" and ", names) : Numbers.counted(names.size(), "client"));
    }
}
