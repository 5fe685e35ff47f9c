package dsim.algorithms.raft;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.HostContext;
import dsim.algorithm.GroupContext;
import dsim.algorithms.raft.Raft.Config;
import dsim.algorithms.raft.RaftMessage.Append;
import dsim.algorithms.raft.RaftMessage.AppendEntries;
import dsim.algorithms.raft.RaftMessage.Appended;
import dsim.algorithms.raft.RaftMessage.Entry;
import dsim.algorithms.raft.RaftMessage.OfTerm;
import dsim.algorithms.raft.RaftMessage.RequestVote;
import dsim.algorithms.raft.RaftMessage.Vote;
import dsim.algorithms.raft.RaftObservation.BecameLeader;
import dsim.algorithms.raft.RaftObservation.Committed;
import dsim.algorithms.raft.RaftObservation.SteppedDown;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Leader election and log replication by the Raft algorithm.
///
/// Source: D. Ongaro, J. Ousterhout, _In Search of an Understandable Consensus Algorithm_, USENIX ATC 2014, figure 2.
/// Departures: a follower forwards commands; a leader sends new entries with its next heartbeat. Left out: changes of
/// the membership, and compaction of the log. Assumptions: crash faults; what a node persists survives.
public final class RaftNode implements Actor<RaftInput, RaftNode.Timer> {

    public enum Timer {
        /// No leader was heard of: time to become one.
        ELECTION,
        HEARTBEAT
    }

    /// The state that survives a crash.
    record Saved(long term, Optional<Address> vote, ImmutableList<Entry> log) {}

    enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    private final Config config;
    private final HostContext<RaftInput, Timer> context;
    private final ImmutableList<Address> others;
    private final KeyValueStore store;

    private long term;
    private Optional<Address> vote = Optional.empty();
    private ImmutableList<Entry> log = ImmutableList.of();

    private Role role = Role.FOLLOWER;
    private Optional<Address> leader = Optional.empty();
    private int committed;
    private final Set<Address> votes = new LinkedHashSet<>();

    /// A leader's record of how many entries of its log each other node is known to have, and where to try next.
    private final Map<Address, Integer> matching = new HashMap<>();

    private final Map<Address, Integer> next = new HashMap<>();

    public RaftNode(GroupContext<Config> group, Context<RaftInput, Timer> context) {
        this.config = group.config();
        this.context = HostContext.of(context);
        this.store = new KeyValueStore(context);
        this.others = group.allNodes().stream()
                .filter(node -> !node.equals(context.self()))
                .collect(ImmutableList.toImmutableList());
    }

    @Override
    public void onStart() {
        context.restoredState().map(Saved.class::cast).ifPresent(saved -> {
            term = saved.term();
            vote = saved.vote();
            log = saved.log();
        });
        awaitLeader();
    }

    @Override
    public void onMessage(Address from, RaftInput message) {
        if (context.hasOtherProcesses() && message instanceof OfTerm && !others.contains(from)) {
            return; // a process with more nodes counts other majorities, so it must neither vote nor lead
        }
        if (message instanceof OfTerm other && other.term() > term) {
            follow(other.term());
        }
        switch (message) {
            case RequestVote request -> onRequestVote(from, request);
            case Vote answer -> onVote(from, answer);
            case AppendEntries request -> onAppendEntries(from, request);
            case Appended answer -> onAppended(from, answer);
            case Append request -> onAppend(request);
            case RaftInput.Put put -> onPut(put);
            case RaftInput.Get get -> onGet(get);
        }
    }

    @Override
    public void onTimer(Timer timer) {
        switch (timer) {
            case ELECTION -> runForLeader();
            case HEARTBEAT -> replicate();
        }
    }

    // ---- election

    private void awaitLeader() {
        Duration low = config.electionTimeout().low();
        context.setTimer(
                Timer.ELECTION,
                context.random("election").between(low, config.electionTimeout().high()));
    }

    private void follow(long newTerm) {
        if (role == Role.LEADER) {
            context.emit(new SteppedDown(newTerm));
            context.cancelTimer(Timer.HEARTBEAT);
        }
        if (role != Role.FOLLOWER) {
            awaitLeader();
        }
        role = Role.FOLLOWER;
        leader = Optional.empty();
        term = newTerm;
        vote = Optional.empty();
        save();
    }

    private void runForLeader() {
        term++;
        vote = Optional.of(context.self());
        save();
        role = Role.CANDIDATE;
        leader = Optional.empty();
        votes.clear();
        votes.add(context.self());
        others.forEach(node -> context.send(node, new RequestVote(term, log.size(), termOf(log.size()))));
        awaitLeader();
        leadIfElected();
    }

    private void onRequestVote(Address candidate, RequestVote request) {
        boolean isUpToDate = request.lastTerm() > termOf(log.size())
                || (request.lastTerm() == termOf(log.size()) && request.lastIndex() >= log.size());
        boolean isGranted =
                request.term() == term && isUpToDate && vote.orElse(candidate).equals(candidate);
        if (isGranted) {
            vote = Optional.of(candidate);
            save();
            awaitLeader();
        }
        context.send(candidate, new Vote(term, isGranted));
    }

    private void onVote(Address voter, Vote answer) {
        if (role == Role.CANDIDATE && answer.term() == term && answer.isGranted()) {
            votes.add(voter);
            leadIfElected();
        }
    }

    private void leadIfElected() {
        if (isMajority(votes.size())) {
            role = Role.LEADER;
            leader = Optional.of(context.self());
            context.cancelTimer(Timer.ELECTION);
            context.emit(new BecameLeader(term));
            others.forEach(node -> {
                next.put(node, log.size());
                matching.put(node, 0);
            });
            replicate();
        }
    }

    private boolean isMajority(int nodes) {
        return 2 * nodes > others.size() + 1;
    }

    // ---- clients

    private void onPut(RaftInput.Put put) {
        if (leader.isEmpty()) {
            context.emit(new RaftObservation.Refused());
        } else {
            onAppend(new Append(store.begin(put)));
        }
    }

    /// A read goes through the log, since only a majority can confirm that the leader still leads.
    private void onGet(RaftInput.Get get) {
        if (leader.isEmpty()) {
            context.emit(new RaftObservation.Refused());
        } else if (config.bug() == Config.Bug.STALE_READ && role == Role.LEADER && termOf(committed) == term) {
            store.apply(store.begin(get));
        } else {
            onAppend(new Append(store.begin(get)));
        }
    }

    // ---- replication

    private void onAppend(Append request) {
        if (role == Role.LEADER) {
            log = appended(log, ImmutableList.of(new Entry(term, request.command())));
            save();
            commit();
        } else {
            leader.ifPresent(node -> context.send(node, request));
        }
    }

    private void replicate() {
        for (Address node : others) {
            int from = next.getOrDefault(node, 0);
            context.send(node, new AppendEntries(term, from, termOf(from), log.subList(from, log.size()), committed));
        }
        context.setTimer(Timer.HEARTBEAT, config.heartbeatEvery());
    }

    private void onAppendEntries(Address sender, AppendEntries request) {
        if (request.term() < term) {
            context.send(sender, new Appended(term, false, 0));
            return;
        }
        role = Role.FOLLOWER;
        leader = Optional.of(sender);
        awaitLeader();
        int before = request.previousIndex();
        if (before > log.size() || termOf(before) != request.previousTerm()) {
            context.send(sender, new Appended(term, false, Math.min(log.size(), before - 1)));
            return;
        }
        int end = before + request.entries().size();
        boolean isKnown = end <= log.size() && log.subList(before, end).equals(request.entries());
        if (!isKnown) {
            log = appended(log.subList(0, before), request.entries());
            save();
        }
        commitUpTo(Math.min(request.committed(), end));
        context.send(sender, new Appended(term, true, end));
    }

    private void onAppended(Address follower, Appended answer) {
        if (role != Role.LEADER || answer.term() != term) {
            return;
        }
        if (answer.isAccepted()) {
            matching.merge(follower, answer.index(), Math::max);
            next.merge(follower, answer.index(), Math::max);
            commit();
        } else {
            next.put(follower, Math.max(matching.getOrDefault(follower, 0), answer.index()));
        }
    }

    /// Commits what a majority has. Entries of earlier terms are committed only with one of this term (section 5.4.2).
    private void commit() {
        for (int index = log.size(); index > committed && termOf(index) == term; index--) {
            int needed = index;
            long followers =
                    matching.values().stream().filter(known -> known >= needed).count();
            if (isMajority((int) followers + 1)) {
                commitUpTo(index);
            }
        }
    }

    private void commitUpTo(int index) {
        while (committed < index) {
            Entry entry = log.get(committed);
            committed++;
            context.emit(new Committed(committed, entry.term(), entry.command()));
            store.apply(entry.command());
        }
    }

    // ---- log

    /// The term of an entry, from 1; 0 if there is none.
    private long termOf(int index) {
        return index == 0 ? 0 : log.get(index - 1).term();
    }

    private static ImmutableList<Entry> appended(ImmutableList<Entry> some, ImmutableList<Entry> more) {
        return ImmutableList.copyOf(Iterables.concat(some, more));
    }

    private void save() {
        boolean hasVote = config.bug() != Config.Bug.LOST_VOTE;
        context.persist(new Saved(term, hasVote ? vote : Optional.empty(), log));
    }
}
