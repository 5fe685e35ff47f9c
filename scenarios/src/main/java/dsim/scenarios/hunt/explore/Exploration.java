package dsim.scenarios.hunt.explore;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.random.Seed;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.yaml.Tree;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/// A base run, and the bounds within which other runs deviate from it.
///
/// Deadlines count from the last fault. But with `--faults late` and a scenario without random faults, each deadline
/// starts at the event that its check names.
public final class Exploration {

    private final Scenario written;
    private final Bounds bounds;
    private final Links links;
    private final Tree window;
    private final Tree nodes;
    private final ScenarioDraft draft;
    private final Scenario base;
    private final Map<Address, Integer> indexes = new LinkedHashMap<>();

    /// Derives the base run from a valid scenario: no chaos, no random loss, the shortest latencies.
    ///
    /// @throws UnexplorableException if a latency has no upper bound
    public Exploration(ParseResult reading, Bounds bounds) {
        ScenarioDraft file = reading.draft().orElseThrow();
        this.written = reading.orThrow();
        this.bounds = bounds;
        this.links = new Links(written.network());
        this.window = file.get("chaos").or(() -> file.get("stop")).orElseThrow();
        this.nodes = file.get("nodes").orElseThrow();
        ScenarioDraft pinned =
                links.pin(file).with("chaos", "").with("sweep", "").with("measure", "");
        this.draft = countsFromCalm() ? pinned.withDeadlinesFromCalm() : pinned;
        this.base = draft.compile().orElseThrow();
        base.nodes().forEach(node -> indexes.put(node, indexes.size()));
    }

    /// Whether each `eventually` waits for the end of all faults. A late message is none: the network allows it.
    boolean countsFromCalm() {
        return written.chaos().isPresent() || !bounds.kinds().equals(ImmutableSet.of(Deviation.Kind.LATE));
    }

    Scenario written() {
        return written;
    }

    Bounds bounds() {
        return bounds;
    }

    Links links() {
        return links;
    }

    /// The position of a node in the scenario; negative for any other address.
    int indexOf(Address node) {
        return indexes.getOrDefault(node, -1);
    }

    /// The run without deviations.
    Branch root(Seed seed) {
        return new Branch(base.withSeed(seed).withDrawnRequests(), ImmutableList.of(), Branch.Position.START);
    }

    /// The scenario of a run, as a file has it.
    ScenarioDraft draftOf(Branch branch) {
        Stream<Tree> added =
                branch.deviations().stream().map(deviation -> ScenarioDraft.entry(deviation.entry(), false));
        return draft.withList(
                "faults", Stream.concat(draft.list("faults").stream(), added).toList());
    }

    /// An error about the algorithms or programs.
    UnexplorableException wrongNodes(String sentence) {
        return new UnexplorableException(nodes, sentence);
    }

    /// An error about the line that determines the window.
    UnexplorableException wrongWindow(String sentence) {
        return new UnexplorableException(window, sentence);
    }
}
