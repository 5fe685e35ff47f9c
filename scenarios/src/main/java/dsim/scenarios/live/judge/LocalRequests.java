package dsim.scenarios.live.judge;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.check.Requests;
import dsim.document.Answer;
import dsim.document.Section;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RequestReport;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// Follows the requests that the nodes of a `Placement` really get, and reports the requests that were refused or got
/// no answer.
final class LocalRequests implements TraceSink {

    private final Requests requests = new Requests();
    private final Set<Address> tracked = new HashSet<>();

    LocalRequests(Scenario scenario) {
        for (AlgorithmDefinition<?, ?, ?> algorithm : scenario.algorithms()) {
            ImmutableList<Address> nodes = scenario.deployment(algorithm).nodes();
            algorithm.requestTracker().ifPresent(tracker -> {
                requests.track(nodes, tracker);
                tracked.addAll(nodes);
            });
        }
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.ACTION || event.isRefusedAction()) {
            Address receiver = event.isRefusedAction() ? event.peer() : event.node();
            if (tracked.contains(receiver)) {
                requests.plan(Duration.ofNanos(event.timeNanos()), receiver, event.subject());
            }
        }
        requests.on(event);
    }

    ImmutableList<Section> sections() {
        Answer answer = Answer.of("Not all requests of this process got an answer: " + requests.summary()
                + ". Requests do not wait for the other processes, so start those first.");
        return RequestReport.table(requests)
                .map(table -> ImmutableList.of(table, answer.showing(table)))
                .orElse(ImmutableList.of());
    }
}
