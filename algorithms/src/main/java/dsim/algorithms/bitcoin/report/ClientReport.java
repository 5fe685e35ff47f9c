package dsim.algorithms.bitcoin.report;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Deployment.NodeGroup;
import dsim.algorithms.bitcoin.history.FetchedChain;
import dsim.algorithms.bitcoin.history.Fetches;
import dsim.algorithms.bitcoin.protocol.client.ClientConfig;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Fetched;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.PeerFailed;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.TamperingFailed;
import dsim.algorithms.bitcoin.protocol.client.Failure;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockRejected;
import dsim.algorithms.bitcoin.tamper.Step;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Emphasis;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.Optional;

/// The answer of a scenario with clients. It reports on one client, as `live bitcoin` does, and prefers a client that
/// tampers.
public final class ClientReport implements ReportObserver, StateSink {

    private final ClientConfig config;
    private final ImmutableList<Address> candidates;
    private final Reactions reactions = new Reactions();
    private final Fetches fetches;
    private Optional<Address> client = Optional.empty();
    private Optional<Fetched> fetched = Optional.empty();
    private String obstacle = "";
    private boolean isDone;

    public ClientReport(List<NodeGroup<ClientConfig>> groups, Fetches fetches) {
        this.fetches = fetches;
        NodeGroup<ClientConfig> group = groups.stream()
                .filter(each -> tampers(each.config()))
                .findFirst()
                .orElse(groups.getFirst());
        this.config = group.config();
        this.candidates = group.nodes();
    }

    private static boolean tampers(ClientConfig client) {
        return client.submission().show().orElse(ImmutableList.of()).stream().anyMatch(step -> step != Step.ORIGINAL);
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.CRASH) {
            reactions.on(event);
        } else if (client.isEmpty()) {
            awaitBlock(event);
        } else if (!isDone && (client.get().equals(event.node()) || event.subject() instanceof BlockRejected)) {
            reactions.on(event);
            isDone = event.subject() instanceof ClientObservation.Done;
            if (event.subject() instanceof TamperingFailed) {
                obstacle = fetched.flatMap(got -> BlockOptions.of(config).obstacleIn(got.block()))
                                .map(reason -> Character.toUpperCase(reason.charAt(0)) + reason.substring(1))
                                .or(() -> BitcoinNarration.SENTENCES.apply(event))
                                .orElseThrow()
                        + ".";
            }
        }
    }

    private void awaitBlock(TraceEvent event) {
        if (event.subject() instanceof Fetched block && candidates.contains(event.node())) {
            client = Optional.of(event.node());
            fetched = Optional.of(block);
            obstacle = "";
        } else if (event.subject() instanceof PeerFailed failed && candidates.contains(event.node())) {
            obstacle = fetches.explanation() + ".";
            if (failed.failure() == Failure.TOO_SHORT) {
                obstacle += " The scenario bitcoin-lab has the blocks up to height 10,000.";
            }
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        Section statistics = new Paragraphs("", "Statistics", ImmutableList.of(fetches.inWords()));
        if (fetched.isEmpty() && !obstacle.isEmpty()) {
            return ImmutableList.of(statistics, Answer.of(obstacle));
        } else if (fetched.isPresent() && tampers(config) && obstacle.isEmpty()) {
            Fetched block = fetched.get();
            BlockReport report = new BlockReport(
                    BlockOptions.of(config), List.of(), block.block(), FetchedChain.context(config.network(), block));
            return sections.addAll(
                            report.next(block.next()).reactions(reactions).sectionsOfRun())
                    .add(statistics)
                    .build();
        }
        fetched.map(block -> BlockAnswer.transactions(block.block(), true))
                .ifPresent(table -> sections.add(table, Answer.of().showing(table)));
        return sections.add(Answer.of(fetches.inWords()), Emphasis.PROBLEM.of(obstacle))
                .build();
    }
}
