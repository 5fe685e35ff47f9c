package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Multimaps;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.fault.Fault;
import dsim.fault.FaultReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The few events of a run that a reader has to know, in words: its faults, and who holds its roles. */
final class RunStory {

    /** A state of a role is a mere transition if it lasts less than one in so many parts of the run, and less than a second. */
    private static final int PARTS = 200;

    private static final long SECOND_NANOS = 1_000_000_000;
    private static final int NAMES_MAX = 4;
    private static final int TERMS_MAX = 4;

    private final RunResult result;
    private final Map<Long, String> faults = new TreeMap<>();

    RunStory(RunResult result) {
        this.result = result;
        for (FaultReport.Line line : result.ledger().lines()) {
            boolean isOfOneMessage = line.entry().fault() instanceof Fault.LoseMessage
                    || line.entry().fault() instanceof Fault.DelayMessage;
            if (line.affected() > 0 || line.isIdle()) {
                (isOfOneMessage && !line.isIdle() ? line.firedAtNanos() : line.armedAtNanos())
                        .ifPresent(nanos -> faults.merge(nanos, fault(line), RunStory::both));
            }
        }
    }

    /** A phrase for each instant at which something happened, by its time in nanoseconds. */
    ImmutableSortedMap<Long, String> moments() {
        NavigableMap<Long, String> moments = new TreeMap<>(faults);
        for (Collection<RoleChange> changes : byRole()) {
            lasting(changes).forEach(change -> moments.merge(change.atNanos(), state(change), RunStory::both));
        }
        return ImmutableSortedMap.copyOf(moments);
    }

    /** A sentence for each role that says who held it. */
    ImmutableList<String> successions() {
        return byRole().stream().map(this::succession).collect(ImmutableList.toImmutableList());
    }

    private Collection<Collection<RoleChange>> byRole() {
        return Multimaps.index(result.roles(), RoleChange::role).asMap().values();
    }

    static String both(String first, String second) {
        return first + "; " + second;
    }

    /** The changes of one role, without transitions. A vacancy counts if a fault has caused it, or if it stays. */
    private List<RoleChange> lasting(Collection<RoleChange> ofRole) {
        List<RoleChange> all = ImmutableList.copyOf(ofRole);
        long least = Math.min(result.virtualNanos() / PARTS, SECOND_NANOS);
        List<RoleChange> lasting = new ArrayList<>();
        ImmutableList<Address> holders = ImmutableList.of();
        for (int i = 0; i < all.size(); i++) {
            RoleChange change = all.get(i);
            boolean lasts = i == all.size() - 1
                    || all.get(i + 1).atNanos() - change.atNanos() >= least
                            && (!change.holders().isEmpty() || faults.containsKey(change.atNanos()));
            if (lasts && !change.holders().equals(holders)) {
                lasting.add(change);
                holders = change.holders();
            }
        }
        return lasting;
    }

    private String succession(Collection<RoleChange> ofRole) {
        List<RoleChange> lasting = lasting(ofRole);
        RoleChange last = ImmutableList.copyOf(ofRole).reverse().get(0);
        List<RoleChange> terms = new ArrayList<>();
        for (RoleChange change : lasting) {
            boolean isSame =
                    !terms.isEmpty() && terms.get(terms.size() - 1).holders().equals(change.holders());
            if (!change.holders().isEmpty() && !isSame) {
                terms.add(change);
            }
        }
        String atEnd = state(last) + " at the end.";
        if (terms.size() > TERMS_MAX) {
            return "The " + last.role() + " changes " + (terms.size() - 1) + " times; " + atEnd;
        } else if (terms.isEmpty()) {
            return "No node is " + last.role() + " for long.";
        }
        return terms.stream()
                        .map(term -> names(term.holders()) + " from " + time(term.atNanos()))
                        .collect(Collectors.joining(", then ", "The " + last.role() + " is ", ""))
                + (last.holders().isEmpty() ? "; " + atEnd : ".");
    }

    private static String state(RoleChange change) {
        boolean isLeader = change.role().equals("leader");
        return switch (change.holders().size()) {
            case 0 -> "no node " + (isLeader ? "leads" : "is " + change.role());
            case 1 -> names(change.holders()) + (isLeader ? " leads" : " is " + change.role());
            default -> names(change.holders()) + (isLeader ? " lead" : " are " + change.role()) + " at once";
        };
    }

    private static String fault(FaultReport.Line line) {
        Fault fault = line.entry().fault();
        String lasting = line.entry()
                .lasting()
                .map(each -> " for " + Numbers.significant(each.toNanos() / 1e9, 3) + "\u00a0s")
                .orElse("");
        boolean isOne = line.nodes().size() == 1;
        if (line.isIdle()) {
            return line.entry().text() + " has no effect";
        } else if (fault instanceof Fault.Crash) {
            return names(line.nodes()) + (isOne ? " crashes" : " crash") + lasting;
        } else if (fault instanceof Fault.Restart) {
            return names(line.nodes()) + (isOne ? " restarts" : " restart");
        } else if (fault instanceof Fault.Pause) {
            return names(line.nodes()) + (isOne ? " pauses" : " pause") + lasting;
        } else if (!line.parts().isEmpty()) {
            return "the network splits" + lasting + ": "
                    + line.parts().stream().map(RunStory::names).collect(Collectors.joining(" | "));
        } else if (fault instanceof Fault.LoseMessage lose) {
            return "the message " + lose.message() + " is lost";
        }
        return line.entry().text() + lasting + ": " + line.effect();
    }

    private static String names(List<Address> nodes) {
        int last = nodes.size() - 1;
        if (last < 0 || last >= NAMES_MAX) {
            return Numbers.counted(nodes.size(), "node");
        }
        String others = nodes.subList(0, last).stream().map(Address::host).collect(Collectors.joining(", "));
        return (last == 0 ? "" : others + " and ") + nodes.get(last).host();
    }

    /** An instant with as many digits as the length of the run calls for, such as {@code 8.6 s}. */
    String time(long nanos) {
        return Numbers.grouped(nanos / 1e9, result.virtualNanos() < 20 * SECOND_NANOS ? 3 : 1) + "\u00a0s";
    }
}
