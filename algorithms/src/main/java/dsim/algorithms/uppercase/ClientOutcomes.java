package dsim.algorithms.uppercase;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithms.uppercase.Uppercase.ClientConfig;
import dsim.algorithms.uppercase.UppercaseObservation.Answered;
import dsim.algorithms.uppercase.UppercaseObservation.Asked;
import dsim.algorithms.uppercase.UppercaseObservation.Failed;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Says when each of the first few clients has its answer, or why it gives up. */
final class ClientOutcomes implements ReportObserver {

    private static final int SENTENCES_MAX = 4;
    private static final int TEXT_MAX = 80;

    private final Deployment<ClientConfig> run;
    private final Map<Address, Long> askedAtNanos = new HashMap<>();
    private final List<String> sentences = new ArrayList<>();

    ClientOutcomes(Deployment<ClientConfig> run) {
        this.run = run;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Asked) {
            askedAtNanos.put(event.node(), event.timeNanos());
        } else if (event.subject() instanceof Answered answered) {
            add(event, "has its answer", ": \"" + Ascii.truncate(answered.text().strip(), TEXT_MAX, "…") + "\"");
        } else if (event.subject() instanceof Failed failed) {
            add(event, "gives up", ": " + failed.reason());
        }
    }

    private void add(TraceEvent event, String outcome, String detail) {
        Long since = askedAtNanos.remove(event.node());
        for (Deployment.NodeGroup<ClientConfig> group : run.groups()) {
            if (since != null
                    && sentences.size() < SENTENCES_MAX
                    && group.nodes().contains(event.node())) {
                sentences.add("Over " + group.config().transport() + ", "
                        + event.node().host() + " " + outcome + " after "
                        + Numbers.seconds((event.timeNanos() - since) / 1e9) + detail + ".");
            }
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        return ImmutableList.of(Answer.of(sentences.toArray(String[]::new)));
    }
}
