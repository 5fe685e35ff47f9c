package dsim.scenarios.live.plan;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.LiveModeDefinition;
import dsim.check.Trigger;
import dsim.codec.Transport;
import dsim.codec.WebSocket;
import dsim.document.Status;
import dsim.fault.FaultKind;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A live run as data, complete enough to create the same actors in another process.
///
/// @param name of the scenario
/// @param definition the scenario with all defaults. Parameters that name a node may be `HOST:PORT`. Of the clocks,
///     only the offsets can have an effect
/// @param listen the listen addresses by node name; port 0 selects a free port. The default is `127.0.0.1:0`
/// @param isAsPlanned whether the run sends the workload, injects the faults, and gives the clocks their offsets
/// @param hasNetwork whether the datagrams between the nodes pass through the scenario's network
/// @param placement present if this process runs only some nodes; `listen` then contains the addresses of the other
///     nodes too
public record LivePlan(
        String name,
        String definition,
        ImmutableMap<String, Address> listen,
        boolean isAsPlanned,
        boolean hasNetwork,
        Optional<Placement> placement) {

    private static final Address LOOPBACK = Address.of("127.0.0.1", 0);

    /// The plan of a scenario that a [live reader][ScenarioReader#live] has compiled.
    ///
    /// @throws IllegalArgumentException if the scenario has errors; the message lists all of them
    public static LivePlan of(ParseResult reading) {
        return new LivePlan(
                reading.orThrow().name(),
                reading.definition().orElseThrow(),
                ImmutableMap.of(),
                false,
                false,
                Optional.empty());
    }

    /// Whether a scenario has clocks that only a run [#asPlanned] sets ahead or behind.
    public static boolean hasClockOffsets(Scenario scenario) {
        return scenario.groups().stream()
                .map(group -> group.clock().offset())
                .anyMatch(offset -> !offset.low().isZero() || !offset.high().isZero());
    }

    /// Whether a scenario has events that only a run [#asPlanned] carries out.
    public static boolean hasFaultsOrWorkload(Scenario scenario) {
        return !scenario.workload().isEmpty()
                || !scenario.faults().entries().isEmpty()
                || scenario.chaos().isPresent();
    }

    /// A copy whose run sends the workload and injects the faults.
    public LivePlan asPlanned() {
        return new LivePlan(name, definition, listen, true, hasNetwork, placement);
    }

    /// A copy whose datagrams get the loss, the latency and the duplicates of the scenario's network.
    public LivePlan withNetwork() {
        return new LivePlan(name, definition, listen, isAsPlanned, true, placement);
    }

    /// Whether a scenario has faults that only a run [#withNetwork] can inject.
    public static boolean hasFaultsOfNetwork(Scenario scenario) {
        return Stream.concat(
                        scenario.faults().entries().stream()
                                .map(entry -> entry.fault().kind()),
                        scenario.chaos().stream()
                                .flatMap(chaos -> chaos.kinds().stream())
                                .map(Chaos.Kind::faultKind))
                .anyMatch(kind -> kind.scope() != FaultKind.Scope.NODES);
    }

    /// Whether a group's messages bypass the scenario's network in a live run.
    public static boolean usesTcp(Group group) {
        return group.program().transport().kind() == Transport.Kind.STREAM;
    }

    /// Whether the nodes of a group need a port.
    public static boolean listens(Group group) {
        return group.algorithm().isListening() || !usesTcp(group);
    }

    /// Whether this process runs a node.
    public boolean runs(String node) {
        return placement.map(some -> some.local().contains(node)).orElse(true);
    }

    /// A copy in which a node listens at another address.
    public LivePlan listening(String node, Address at) {
        return new LivePlan(
                name,
                definition,
                ImmutableMap.<String, Address>builder()
                        .putAll(listen)
                        .put(node, at)
                        .buildKeepingLast(),
                isAsPlanned,
                hasNetwork,
                placement);
    }

    /// The entries of a list of the definition, such as `expect`, each in one line.
    public ImmutableList<String> entries(String key) {
        return YamlText.read(Source.java(name, definition), new Diagnostics())
                .flatMap(scenario -> ((Tree.Mapping) scenario).value(key))
                .stream()
                .flatMap(list -> ((Tree.Listing) list).items().stream())
                .map(FlowText::of)
                .collect(ImmutableList.toImmutableList());
    }

    /// Whether this process may run a server: a node that `dsim serve` could run, or that a parameter of the scenario
    /// names. A user's server need not be declared, so a node also counts if it may be waiting for the nodes of another
    /// algorithm.
    public boolean runsServer(Scenario scenario) {
        boolean hasSeveralAlgorithms = scenario.algorithms().size() > 1;
        Stream<String> servers = scenario.nodes(group -> group.algorithm().isServer()
                        || (hasSeveralAlgorithms && group.algorithm().isListening())
                        || group.algorithm().liveModes().stream()
                                .anyMatch(mode -> mode.command() == LiveModeDefinition.Command.SERVE))
                .map(Address::host);
        return Stream.concat(servers, parameterValues()).anyMatch(this::runs);
    }

    private Stream<String> parameterValues() {
        return YamlText.mapping(definition).orElseThrow().mappingsIn("nodes").values().stream()
                .flatMap(group -> group.value("params").stream())
                .map(Tree.Mapping.class::cast)
                .flatMap(params -> params.entries().keySet().stream().flatMap(name -> params.text(name).stream()));
    }

    /// The checks that wait for a fault which this run leaves out. The scenario is the compiled definition.
    public ImmutableList<String> checksOfFaults(Scenario scenario) {
        return checks(scenario, true);
    }

    /// The other checks.
    public ImmutableList<String> checksWithoutFaults(Scenario scenario) {
        return checks(scenario, false);
    }

    private ImmutableList<String> checks(Scenario scenario, boolean areLeftOut) {
        ImmutableList<String> written = entries("expect");
        return IntStream.range(0, written.size())
                .filter(i -> isLeftOut(scenario, scenario.claims().get(i)) == areLeftOut)
                .mapToObj(written::get)
                .collect(ImmutableList.toImmutableList());
    }

    private boolean isLeftOut(Scenario scenario, ExpectationSpec claim) {
        boolean awaitsCalm = claim.trigger().equals(Optional.of(Trigger.CALM))
                && !scenario.faults().entries().isEmpty();
        return !isAsPlanned && (claim.awaitsFault() || awaitsCalm);
    }

    /// The scenario for the simulator; empty if its nodes talk to other programs.
    public Optional<Scenario> simulated(AlgorithmRegistry registry) {
        return new ScenarioReader(registry)
                .read(name + ".yaml", definition)
                .scenario()
                .filter(scenario -> scenario.groups().stream()
                        .noneMatch(group -> group.program().transport() instanceof WebSocket.Client));
    }

    public Address listen(String node) {
        return listen.getOrDefault(node, LOOPBACK);
    }

    /// Compiles the definition.
    ///
    /// @param known the real addresses of nodes by their simulated ones, as far as they are known
    public ParseResult read(AlgorithmRegistry registry, ImmutableMap<Address, Address> known) {
        return new ScenarioReader(registry).live(known).read(name + ".yaml", definition);
    }

    public Scenario scenario(AlgorithmRegistry registry, ImmutableMap<Address, Address> known) {
        return read(registry, known).orThrow();
    }

    /// A clause for the verdict that says which kinds of faults this run has left out, so that nobody thinks that the
    /// nodes survived them.
    public Optional<String> leftOutFaults(Scenario scenario, Status status) {
        List<String> kinds = Stream.concat(
                        scenario.faults().entries().stream()
                                .map(entry -> entry.fault().kind().toString()),
                        scenario.chaos().map(_ -> "chaos").stream())
                .distinct()
                .toList();
        if (isAsPlanned() || (placement.isPresent() && status == Status.UNREACHABLE) || kinds.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "the planned " + String.join(" and ", kinds) + (kinds.size() == 1 ? " was" : " were") + " left out");
    }

    /// Reads an address in a recording.
    public static Address recordedAddress(String text) throws BrokenRecordException {
        try {
            return Address.parse(text);
        } catch (IllegalArgumentException e) {
            throw new BrokenRecordException(String.valueOf(e.getMessage()));
        }
    }
}
