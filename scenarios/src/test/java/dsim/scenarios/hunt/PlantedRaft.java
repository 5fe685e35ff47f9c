package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.Observation;
import dsim.algorithm.Algorithm;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.check.Linearizable;
import dsim.check.Operation;
import dsim.check.Property;
import dsim.check.RoleTracker;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// A small Raft (Ongaro and Ousterhout, 2014) in which one of ten classic bugs can be planted. It replicates one
/// register, and the leader is its own client.
final class PlantedRaft implements Actor<PlantedRaft.Message, PlantedRaft.Timer> {

    enum Bug {
        NONE,
        /// A voter ignores the candidate's log.
        NO_LOG_CHECK,
        /// A leader answers reads without asking a majority.
        LOCAL_READ,
        /// A voter compares the lengths of logs, but not their last terms.
        LONGER_LOG_WINS,
        /// A follower commits entries that the leader's message has not confirmed.
        COMMIT_UNCHECKED_TAIL,
        /// A candidate counts the same voter twice. This matters only with five or more nodes.
        DUPLICATE_VOTE,
        /// A candidate counts a vote of an earlier term.
        STALE_VOTE,
        /// A follower cuts its log after each message, even without a conflict.
        TRUNCATE_ALWAYS,
        /// A restarted node has forgotten its vote.
        VOTE_NOT_SAVED,
        /// A leader commits an entry of an earlier term by counting its copies.
        OLD_TERM_COMMIT,
        /// A leader believes a reply of an earlier term.
        STALE_REPLY
    }

    record Config(
            @Param(value = "the planted bug", byDefault = "none")
            Bug bug) {}

    record Entry(int term, boolean isWrite, long operation) {}

    sealed interface Message {
        int term();
    }

    record Ask(int term, int lastTerm, int length) implements Message {}

    record Vote(int term, boolean isGranted) implements Message {}

    record Append(int term, int previous, int previousTerm, ImmutableList<Entry> entries, int committed)
            implements Message {}

    /// The index is the last matching entry or, after a refusal, the entry to send next.
    record Reply(int term, boolean isAccepted, int index) implements Message {}

    record SteppedDown() implements Observation {}

    record Saved(int term, int votedFor, ImmutableList<Entry> log) {}

    enum Timer {
        CAMPAIGN,
        HEARTBEAT,
        REQUEST
    }

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    static final Algorithm<?, ?, ?> ALGORITHM = Algorithm.named(
                    "planted", Config.class, Message.class, PlantedRaft::new)
            .summary("Raft with a planted bug")
            .history(Linearizable.Model.MAP)
            .role("leader", "believes that it leads", Leaders::new)
            .check("agreement", "all nodes commit the same entries", _ -> Property.agreement())
            .check("one-leader-per-term", "no term has two leaders", run -> Property.oneLeaderPerTerm(run.nodes()))
            .build();

    private static final int BATCH = 4;
    private static final int NOBODY = -1;

    private final Context<Message, Timer> context;
    private final List<Address> nodes;
    private final Bug bug;
    private final int self;
    private final List<Entry> log = new ArrayList<>();
    private final List<Integer> voters = new ArrayList<>();
    private final Set<Long> unanswered = new HashSet<>();
    private final int[] next;
    private final int[] matched;
    private Role role = Role.FOLLOWER;
    private int term;
    private int votedFor = NOBODY;
    private int committed;
    private Optional<String> value = Optional.empty();

    private PlantedRaft(GroupContext<Config> group, Context<Message, Timer> context) {
        this.context = context;
        this.nodes = group.allNodes();
        this.bug = group.config().bug();
        this.self = nodes.indexOf(context.self());
        this.next = new int[nodes.size()];
        this.matched = new int[nodes.size()];
    }

    @Override
    public void onStart() {
        Saved saved =
                (Saved) context.restoredState().orElse(new Saved(0, NOBODY, ImmutableList.of(new Entry(0, false, 0))));
        term = saved.term();
        votedFor = bug == Bug.VOTE_NOT_SAVED ? NOBODY : saved.votedFor();
        log.addAll(saved.log());
        waitForLeader();
    }

    @Override
    public void onTimer(Timer timer) {
        if (timer == Timer.CAMPAIGN) {
            campaign();
        } else if (role == Role.LEADER && timer == Timer.HEARTBEAT) {
            heartbeat();
        } else if (role == Role.LEADER) {
            request();
        }
    }

    @Override
    public void onMessage(Address from, Message message) {
        if (message.term() > term) {
            enterTerm(message.term());
        }
        int sender = nodes.indexOf(from);
        switch (message) {
            case Ask ask -> context.send(from, onAsk(sender, ask));
            case Vote vote -> onVote(sender, vote);
            case Append append -> context.send(from, onAppend(append));
            case Reply reply -> onReply(sender, reply);
        }
    }

    private void enterTerm(int later) {
        if (role == Role.LEADER) {
            context.emit(new SteppedDown());
            waitForLeader();
        }
        role = Role.FOLLOWER;
        term = later;
        votedFor = NOBODY;
        save();
    }

    private void campaign() {
        role = Role.CANDIDATE;
        term++;
        votedFor = self;
        voters.clear();
        voters.add(self);
        save();
        waitForLeader();
        peers().forEach(peer -> context.send(nodes.get(peer), new Ask(term, lastTerm(), log.size())));
    }

    private Vote onAsk(int candidate, Ask ask) {
        boolean isUpToDate = switch (bug) {
            case NO_LOG_CHECK -> true;
            case LONGER_LOG_WINS -> ask.length() >= log.size();
            default -> ask.lastTerm() > lastTerm() || (ask.lastTerm() == lastTerm() && ask.length() >= log.size());
        };
        boolean isGranted = ask.term() == term && isUpToDate && (votedFor == NOBODY || votedFor == candidate);
        if (isGranted) {
            votedFor = candidate;
            save();
            waitForLeader();
        }
        return new Vote(term, isGranted);
    }

    private void onVote(int voter, Vote vote) {
        if (role != Role.CANDIDATE || !vote.isGranted() || (vote.term() != term && bug != Bug.STALE_VOTE)) {
            return;
        }
        if (!voters.contains(voter) || bug == Bug.DUPLICATE_VOTE) {
            voters.add(voter);
        }
        if (voters.size() > nodes.size() / 2) {
            context.emit(new Property.Elected(String.valueOf(term)));
            role = Role.LEADER;
            Arrays.fill(next, log.size());
            Arrays.fill(matched, 0);
            context.cancelTimer(Timer.CAMPAIGN);
            setTimer(Timer.REQUEST, 20, 400);
            heartbeat();
        }
    }

    private void request() {
        setTimer(Timer.REQUEST, 20, 400);
        boolean isWrite = context.random("requests").chance(0.5);
        long operation = context.random("requests").below(1L << 40);
        context.emit(
                isWrite ? new Operation.Write(operation, "x", "#" + operation) : new Operation.Read(operation, "x"));
        if (!isWrite && bug == Bug.LOCAL_READ && log.get(committed).term() == term) {
            context.emit(new Operation.Done(operation, value));
        } else {
            unanswered.add(operation);
            log.add(new Entry(term, isWrite, operation));
            save();
            heartbeat();
        }
    }

    private void heartbeat() {
        context.setTimer(Timer.HEARTBEAT, Duration.ofMillis(100));
        peers().forEach(this::replicate);
    }

    private void replicate(int peer) {
        int first = next[peer];
        ImmutableList<Entry> batch = ImmutableList.copyOf(log.subList(first, Math.min(log.size(), first + BATCH)));
        context.send(
                nodes.get(peer), new Append(term, first - 1, log.get(first - 1).term(), batch, committed));
    }

    private Reply onAppend(Append append) {
        if (append.term() != term) {
            return new Reply(term, false, log.size());
        }
        role = Role.FOLLOWER;
        waitForLeader();
        int index = append.previous();
        if (index >= log.size() || log.get(index).term() != append.previousTerm()) {
            return new Reply(term, false, Math.max(1, Math.min(index - BATCH, log.size())));
        }
        for (Entry entry : append.entries()) {
            index++;
            if (index == log.size() || log.get(index).term() != entry.term()) {
                log.subList(index, log.size()).clear();
                log.add(entry);
                save();
            }
        }
        if (bug == Bug.TRUNCATE_ALWAYS && index + 1 < log.size()) {
            log.subList(index + 1, log.size()).clear();
            save();
        }
        commit(Math.min(append.committed(), bug == Bug.COMMIT_UNCHECKED_TAIL ? log.size() - 1 : index));
        return new Reply(term, true, index);
    }

    private void onReply(int peer, Reply reply) {
        if (role != Role.LEADER || (reply.term() != term && bug != Bug.STALE_REPLY)) {
            return;
        }
        if (reply.isAccepted()) {
            onStored(peer, Math.min(reply.index(), log.size() - 1));
        } else if (reply.index() < next[peer]) {
            next[peer] = reply.index();
            replicate(peer);
        }
    }

    private void onStored(int peer, int index) {
        matched[peer] = Math.max(matched[peer], index);
        matched[self] = log.size() - 1;
        int onMajority = IntStream.of(matched).sorted().toArray()[(nodes.size() - 1) / 2];
        if (log.get(onMajority).term() == term || bug == Bug.OLD_TERM_COMMIT) {
            commit(onMajority);
        }
        if (index >= next[peer]) {
            next[peer] = index + 1;
            if (next[peer] < log.size()) {
                replicate(peer);
            }
        }
    }

    private void commit(int last) {
        while (committed < last) {
            committed++;
            Entry entry = log.get(committed);
            if (entry.isWrite()) {
                value = Optional.of("#" + entry.operation());
            }
            context.emit(new Property.Decided(String.valueOf(committed), "#" + entry.operation()));
            if (unanswered.remove(entry.operation())) {
                context.emit(new Operation.Done(entry.operation(), entry.isWrite() ? Optional.empty() : value));
            }
        }
    }

    private IntStream peers() {
        return IntStream.range(0, nodes.size()).filter(peer -> peer != self);
    }

    private int lastTerm() {
        return log.getLast().term();
    }

    private void save() {
        context.persist(new Saved(term, votedFor, ImmutableList.copyOf(log)));
    }

    private void waitForLeader() {
        setTimer(Timer.CAMPAIGN, 300, 600);
    }

    private void setTimer(Timer timer, int minMillis, int maxMillis) {
        context.setTimer(
                timer, context.random("timers").between(Duration.ofMillis(minMillis), Duration.ofMillis(maxMillis)));
    }

    private static final class Leaders implements RoleTracker {

        private final Set<Address> leaders = new LinkedHashSet<>();

        @Override
        public void on(TraceEvent event) {
            if (event.subject() instanceof Property.Elected) {
                leaders.add(event.node());
            } else if (event.subject() instanceof SteppedDown || event.kind() == TraceEvent.Kind.CRASH) {
                leaders.remove(event.node());
            }
        }

        @Override
        public ImmutableList<Address> holders() {
            return ImmutableList.copyOf(leaders);
        }
    }
}
