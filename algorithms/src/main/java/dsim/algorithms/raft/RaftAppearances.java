package dsim.algorithms.raft;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Appearance.Meaning;
import dsim.algorithm.Deployment;
import dsim.algorithms.raft.RaftMessage.AppendEntries;
import dsim.algorithms.raft.RaftMessage.Entry;
import dsim.algorithms.raft.RaftNode.Role;
import dsim.algorithms.raft.RaftObservation.BecameLeader;
import dsim.algorithms.raft.RaftObservation.Committed;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Shows the role, the term and the log of each node. They follow from what it persists, receives and reports.
final class RaftAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private static final String LOGS = "Logs: the term of each entry, filled if committed";

    private static final class Server {
        private Role role = Role.FOLLOWER;
        private long term;
        private ImmutableList<Entry> log = ImmutableList.of();
        private int committed;
        private boolean isDown;
    }

    private final Map<Address, Server> servers = new LinkedHashMap<>();

    /// The texts of the restarts that lose the saved state.
    private final Set<String> wipes = new HashSet<>();

    private long wipedAtNanos = -1;
    private long leaderTerm;
    private int committed;

    RaftAppearances(Deployment<Raft.Config> run) {
        run.nodes().forEach(node -> servers.put(node, new Server()));
        run.faults().entries().stream()
                .filter(entry -> entry.fault().erasesState())
                .forEach(entry -> wipes.add(entry.text()));
    }

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        if (event.kind() == Kind.FAULT) {
            wipedAtNanos = wipes.contains(event.subject().toString()) ? event.timeNanos() : -1;
        }
        Server server = servers.get(event.node());
        if (server == null) {
            return ImmutableMap.of();
        }
        Role before = server.role;
        if (!update(server, event)) {
            return ImmutableMap.of();
        }
        Map<Address, Appearance> changed = new LinkedHashMap<>();
        if ((before == Role.LEADER) != (server.role == Role.LEADER)) {
            servers.forEach((node, each) -> changed.put(node, of(each)));
        }
        changed.put(event.node(), of(server).news(news(event, server, before)));
        return ImmutableMap.copyOf(changed);
    }

    /// Returns whether the event concerns the picture.
    private boolean update(Server server, TraceEvent event) {
        Object subject = event.subject();
        if (event.kind() == Kind.START || event.kind() == Kind.CRASH) {
            server.role = Role.FOLLOWER;
            server.isDown = event.kind() == Kind.CRASH;
            server.committed = server.isDown ? server.committed : 0;
            if (!server.isDown && wipedAtNanos == event.timeNanos()) {
                server.term = 0;
                server.log = ImmutableList.of();
            }
        } else if (event.kind() == Kind.TIMER && subject == RaftNode.Timer.ELECTION) {
            server.role = Role.CANDIDATE;
            server.term++;
        } else if (subject instanceof RaftNode.Saved saved) {
            server.role = saved.term() > server.term ? Role.FOLLOWER : server.role;
            server.term = saved.term();
            server.log = saved.log();
        } else if (event.kind() == Kind.DELIVER
                && subject instanceof AppendEntries request
                && request.term() == server.term
                && server.role != Role.FOLLOWER) {
            server.role = Role.FOLLOWER;
        } else if (subject instanceof BecameLeader elected) {
            server.role = Role.LEADER;
            leaderTerm = Math.max(leaderTerm, elected.term());
        } else if (subject instanceof Committed entry) {
            server.committed = entry.index();
        } else {
            return false;
        }
        return true;
    }

    private String news(TraceEvent event, Server server, Role before) {
        String node = event.node().host();
        if (event.kind() == Kind.TIMER) {
            return node + " asks for votes in term " + server.term;
        } else if (before == Role.LEADER && server.role == Role.FOLLOWER && !server.isDown) {
            return node + " steps down in term " + server.term;
        } else if (event.subject() instanceof Committed entry && entry.index() > committed) {
            committed = entry.index();
            return node + " commits entry " + entry.index() + ": " + entry.command();
        }
        return "";
    }

    private Appearance of(Server server) {
        String role = server.role.name().toLowerCase(Locale.ROOT);
        Appearance appearance = Appearance.of(role + ", term " + server.term);
        if (server.isDown) {
            appearance = Appearance.of("");
        } else if (server.role == Role.CANDIDATE) {
            appearance = appearance.group(role, Meaning.PENDING).share(1);
        } else if (server.role == Role.LEADER && server.term < leaderTerm) {
            appearance = Appearance.of("leader of old term " + server.term).wrong("deposed, but unaware of it");
        } else if (server.role == Role.LEADER && hasRival(server)) {
            appearance = appearance.wrong("leads the same term as another node");
        }
        return appearance.cells(LOGS, Lists.transform(server.log, entry -> "t" + entry.term()), server.committed);
    }

    private boolean hasRival(Server leader) {
        return servers.values().stream()
                        .filter(each -> each.role == Role.LEADER && each.term == leader.term)
                        .count()
                > 1;
    }
}
