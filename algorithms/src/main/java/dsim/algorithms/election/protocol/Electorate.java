package dsim.algorithms.election.protocol;

import com.google.common.collect.ContiguousSet;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;

/// All nodes that can vote and be elected, live or dead, and the order that decides who wins. Nodes of a group share
/// one.
public final class Electorate {

    private final IdOrder order;
    private final ImmutableList<Member> members;
    private final ImmutableList<Member> twiceRound;
    private final ImmutableList<Member> ladder;
    private final ImmutableMap<ProcessId, Integer> places;
    private final ImmutableMap<Address, Member> byAddress;

    /// When the members first start; empty if that is not planned.
    private final ImmutableMap<ProcessId, Duration> starts;

    /// Members that start after this time are late.
    private final Duration lastTimelyStart;

    private final Duration lastStart;
    private final ProcessId highestAtFirst;

    Electorate(
            IdOrder order,
            ImmutableList<Member> members,
            ImmutableMap<ProcessId, Duration> starts,
            Optional<Duration> lateAfter) {
        this.starts = starts;
        this.lastTimelyStart = lastBeforePause(starts.values(), lateAfter);
        this.lastStart = starts.values().stream().max(Comparator.naturalOrder()).orElse(Duration.ZERO);
        this.highestAtFirst = members.stream()
                .map(Member::id)
                .filter(member -> !startsLate(member))
                .max(order)
                .orElseThrow();
        this.order = order;
        this.members = members;
        this.twiceRound = ImmutableList.copyOf(Iterables.concat(members, members));
        this.ladder = ImmutableList.sortedCopyOf(Comparator.comparing(Member::id, order), members);
        this.places = Maps.uniqueIndex(
                ContiguousSet.closedOpen(0, members.size()),
                place -> members.get(place).id());
        this.byAddress = Maps.uniqueIndex(members, Member::address);
    }

    private static Duration lastBeforePause(Collection<Duration> starts, Optional<Duration> pause) {
        ImmutableList<Duration> sorted = ImmutableList.sortedCopyOf(starts);
        for (int i = 1; i < sorted.size() && pause.isPresent(); i++) {
            if (sorted.get(i).minus(sorted.get(i - 1)).compareTo(pause.get()) >= 0) {
                return sorted.get(i - 1);
            }
        }
        return sorted.isEmpty() ? Duration.ZERO : sorted.getLast();
    }

    /// All nodes that run the algorithm of a group, in the order of the scenario. Without identities they are numbered.
    public static Electorate of(ElectionOptions options, GroupContext<?> group) {
        ImmutableList<Member> members = members(group.allNodes(), group.identities(ProcessId.class));
        ImmutableList<Duration> starts = ImmutableList.copyOf(group.starts());
        return new Electorate(
                options.order(),
                members,
                IntStream.range(0, starts.size())
                        .boxed()
                        .collect(ImmutableMap.toImmutableMap(
                                place -> members.get(place).id(), starts::get)),
                options.lateAfter());
    }

    private static ImmutableList<Member> members(
            ImmutableList<Address> nodes, ImmutableMap<Address, ProcessId> identities) {
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> new Member(identities.getOrDefault(nodes.get(i), ProcessId.of(i + 1L)), nodes.get(i)))
                .collect(ImmutableList.toImmutableList());
    }

    public IdOrder order() {
        return order;
    }

    public ImmutableList<Member> members() {
        return members;
    }

    /// The member that wins if all are alive.
    public Member highest() {
        return ladder.getLast();
    }

    /// The leader that a member assumes at its first start with [InitialLeader#HIGHEST]: the highest of the members
    /// that are not late. If a higher member is late, the leader will change, so a latecomer can assume none.
    public Optional<ProcessId> initialLeaderOf(ProcessId member) {
        return startsLate(member) && startsLate(highest().id()) ? Optional.empty() : Optional.of(highestAtFirst);
    }

    /// Whether a member starts after a pause in the starts. Members that start in quick succession count as starting
    /// together.
    public boolean startsLate(ProcessId member) {
        return starts.getOrDefault(member, Duration.ZERO).compareTo(lastTimelyStart) > 0;
    }

    /// Whether no member starts later than this member.
    public boolean startsLast(ProcessId member) {
        return lastStart.equals(starts.getOrDefault(member, lastStart));
    }

    /// The members that win against an id, lowest first. The id need not belong to a member.
    public ImmutableList<Member> above(ProcessId id) {
        int rung = Collections.binarySearch(Lists.transform(ladder, Member::id), id, order);
        return ladder.subList(rung < 0 ? -rung - 1 : rung + 1, ladder.size());
    }

    /// All members in the order of the ring, from the successor of an id to its owner.
    ///
    /// @throws IllegalArgumentException if no member has the id
    public ImmutableList<Member> successors(ProcessId id) {
        Integer place = places.get(id);
        if (place == null) {
            throw new IllegalArgumentException("not a member of the electorate: " + id);
        }
        return twiceRound.subList(place + 1, place + 1 + members.size());
    }

    /// All other members, lowest first.
    public Iterable<Member> others(ProcessId id) {
        return Iterables.filter(ladder, member -> !member.id().equals(id));
    }

    public Optional<Member> of(ProcessId id) {
        return Optional.ofNullable(places.get(id)).map(members::get);
    }

    public Optional<Member> at(Address address) {
        return Optional.ofNullable(byAddress.get(address));
    }

    /// The id of the member at an address.
    ///
    /// @throws IllegalArgumentException if there is none
    public ProcessId idAt(Address address) {
        return at(address)
                .orElseThrow(() -> new IllegalArgumentException("not a member of the electorate: " + address))
                .id();
    }
}
