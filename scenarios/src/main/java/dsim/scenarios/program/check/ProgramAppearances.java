package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Appearance.Meaning;
import dsim.algorithm.Deployment;
import dsim.algorithm.TimedAppearances;
import dsim.algorithms.election.history.Handovers;
import dsim.check.Property;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/// Shows what the rules of `watch:` have read of each program: the text of `show`, or else its facts.
final class ProgramAppearances implements Function<TraceEvent, Map<Address, Appearance>>, TimedAppearances {

    /// The known facts about one process.
    private static final class Facts {
        private final List<String> locks = new ArrayList<>();
        private String shown = "";
        private String decision = "";
        private String delivery = "";
        private String state = "";
        private String end = "";
        private boolean hasRaised;
    }

    private final Map<Address, Facts> programs = new LinkedHashMap<>();
    private final Set<Address> stopped = new HashSet<>();
    private final ReportedLinks links = new ReportedLinks();
    private final LeaderReadings leaders;
    private final Handovers handovers;

    ProgramAppearances(Deployment<ProgramSettings> run) {
        leaders = new LeaderReadings(run.groups());
        handovers = new Handovers(LeaderChecks.handoverNanos(run));
        run.nodes().forEach(node -> programs.put(node, new Facts()));
    }

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        boolean isChange = TraceSink.STATE_CHANGES.contains(event.kind())
                && !(event.subject() instanceof ProgramObservation.Output);
        if (isChange || event.kind() == TraceEvent.Kind.DELIVER) {
            leaders.on(event);
        }
        boolean wasOverdue = handovers.isOverdue();
        handovers.advance(event.timeNanos(), leaders.likely().claimants());
        if (!isChange && wasOverdue == handovers.isOverdue()) {
            return ImmutableMap.of();
        }
        Address node = event.node();
        if (event.kind() == TraceEvent.Kind.CRASH && programs.containsKey(node)) {
            programs.put(node, new Facts());
            links.forget(node.host());
        }
        if (event.kind() == TraceEvent.Kind.CRASH || event.kind() == TraceEvent.Kind.PAUSE) {
            stopped.add(node);
        } else if (event.kind() == TraceEvent.Kind.START || event.kind() == TraceEvent.Kind.RESUME) {
            stopped.remove(node);
        }
        Facts own = programs.get(node);
        links.on(event);
        String news = own == null ? "" : learn(own, event.subject());
        Map<Address, Appearance> all = new LinkedHashMap<>();
        programs.forEach((each, facts) ->
                all.put(each, of(each, facts).news(each.equals(node) && !news.isEmpty() ? node.host() + news : "")));
        return ImmutableMap.copyOf(all);
    }

    @Override
    public OptionalLong nextChangeNanos() {
        return handovers.overdueFromNanos();
    }

    /// Returns the rest of a sentence about the node, if the observation is important.
    private static String learn(Facts facts, Object observation) {
        if (observation instanceof ProgramObservation.Shows shows
                && !shows.text().equals(facts.shown)) {
            facts.shown = shows.text();
            return shows.text().isEmpty() ? "" : ": " + shows.text();
        } else if (observation instanceof Property.DecidedBy by) {
            return learn(facts, by.decision());
        } else if (observation instanceof Property.DeliveredBy by) {
            return learn(facts, by.delivery());
        } else if (observation instanceof Property.Decided) {
            facts.decision = observation.toString();
            return " has " + observation;
        } else if (observation instanceof Property.Delivered) {
            facts.delivery = observation.toString();
            return " has " + observation;
        } else if (observation instanceof Property.HasState has) {
            facts.state = (has.key().isEmpty() ? "state " : has.key() + " = ") + has.value();
        } else if (observation instanceof Property.Issued) {
            return " has " + observation;
        } else if (observation instanceof Property.Acquired acquired) {
            facts.locks.add(acquired.lock());
            return " has " + observation;
        } else if (observation instanceof Property.Released released) {
            facts.locks.remove(released.lock());
            return " has " + observation;
        } else if (observation instanceof ProgramObservation.Unsynced) {
            return " " + observation;
        } else if (observation instanceof ProgramObservation.Raised) {
            facts.hasRaised = true;
            return " raised " + observation;
        } else if (observation instanceof ProgramObservation.Exited exit) {
            facts.end = exit.status() == 0 ? "exited" : "exited with " + exit.status();
        }
        return "";
    }

    private Appearance of(Address node, Facts facts) {
        Optional<String> followed = leaders.likely().followedBy(node);
        Optional<Address> leader = followed.flatMap(leaders.likely()::nodeOf);
        String following = followed.map(id -> switch (id) {
                    case WatchRule.NONE -> "knows no leader";
                    case WatchRule.OTHER -> "follows";
                    default -> "follows " + leader.map(Address::host).orElse(id);
                })
                .orElse("");
        String holding = facts.locks.isEmpty() ? "" : "holds " + String.join(", ", facts.locks);
        List<String> parts =
                new ArrayList<>(List.of(following, holding, facts.decision, facts.delivery, facts.state, facts.end));
        parts.removeIf(String::isEmpty);
        Appearance plain = Appearance.of(facts.shown.isEmpty() ? String.join(", ", parts) : facts.shown)
                .links(links.neighboursOf(node.host()).stream()
                        .map(host -> Address.of(host, 0))
                        .toList());
        Appearance appearance = leader.map(plain::pointer).orElse(plain).share(holding.isEmpty() ? 0 : 1);
        if (facts.hasRaised) {
            return appearance.wrong("has raised an exception");
        } else if (facts.locks.stream().anyMatch(lock -> holders(lock) > 1)) {
            return appearance.wrong(holding + " beside another node");
        } else if (leaders.holders().size() > 1 && leaders.holders().contains(node)) {
            return handovers.isOverdue()
                    ? appearance.wrong("leads beside another leader")
                    : appearance.group("is one of several leaders", Meaning.PENDING);
        } else if (leader.filter(this::isOutdated).isPresent()) {
            return appearance.wrong("follows a node that does not lead");
        } else if (followed.equals(Optional.of(WatchRule.NONE)) && holding.isEmpty() && facts.decision.isEmpty()) {
            return appearance;
        } else if (!holding.isEmpty()) {
            return appearance.group(holding, Meaning.LEADING);
        }
        return facts.decision.isEmpty()
                ? appearance.group(following, Meaning.SETTLED)
                : appearance.group(facts.decision);
    }

    /// While nobody leads, a running node may have won without knowing it yet.
    private boolean isOutdated(Address leader) {
        return !leaders.holders().contains(leader)
                && (stopped.contains(leader) || !leaders.holders().isEmpty());
    }

    private long holders(String lock) {
        return programs.values().stream()
                .filter(facts -> facts.locks.contains(lock))
                .count();
    }
}
