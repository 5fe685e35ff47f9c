package dsim.scenarios.live.judge;

import com.google.common.base.Enums;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import dsim.actor.Address;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.document.Answer;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Numbers;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.live.plan.ThisMachine;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Whom a live peer has reached, and whether anybody has reached it. Nodes of the same run do not count as peers.
///
/// @param known the number of peers that the nodes have heard of
/// @param reached how many of them have accepted a connection or sent a message
/// @param failures why connections to the other known peers could not be opened
/// @param causes the failures whose true cause is known; `failures` does not count them
/// @param silent how many of the other known peers have left messages unanswered for some time
/// @param wasReached whether another program has reached a node
/// @param isOverdue whether a reached peer should have connected back by now
/// @param arePeersLocal whether all known peers are on this machine, where no firewall or router is in the way
/// @param listen where the first node listens; port 0 if it only connects
public record ReachedPeers(
        int known,
        int reached,
        ImmutableMultiset<DisconnectReason> failures,
        ImmutableMultiset<DisconnectCause.Kind> causes,
        int silent,
        boolean wasReached,
        boolean isOverdue,
        boolean arePeersLocal,
        Address listen) {

    /// The counts, and what follows from them.
    ///
    /// @param withCause whether to add the likely cause of any trouble, and the next step
    public ImmutableList<String> sentences(boolean withCause) {
        return Answer.of(counts(), isolation(), withCause ? outgoingAdvice() : "", withCause ? incomingAdvice() : "")
                .sentences();
    }

    /// Whether a peer could not be reached, or should have connected back by now.
    public boolean isTroubled() {
        return isBlocked() || (isOverdue && !wasReached);
    }

    /// Lists of members keep the peers that have ended or moved, so a refusal is normal once the network is known to
    /// work. On loopback, a call in either direction shows that.
    private boolean isBlocked() {
        boolean networkWorks = reached > 0 || (wasReached && ThisMachine.has(listen));
        return silent > 0
                || !causes.isEmpty()
                || failures.size() > (networkWorks ? failures.count(DisconnectReason.REFUSED) : 0);
    }

    private int failed() {
        return failures.size() + causes.size() + silent;
    }

    private String counts() {
        String outgoing = known == 0
                ? "This run knows no peer outside this process"
                : "This run has reached " + reached + " of " + Numbers.counted(known, "known peer") + others();
        return outgoing + (wasReached ? ", and has been reached by others." : ", and nobody has reached it.");
    }

    private String others() {
        List<String> parts = new ArrayList<>();
        failures.forEachEntry((reason, count) -> parts.add(reason.description() + ": " + count));
        causes.forEachEntry((cause, count) -> parts.add(cause.description() + ": " + count));
        if (silent > 0) {
            parts.add("no answer: " + silent);
        }
        int untried = known - reached - failed();
        if (untried > 0) {
            parts.add("no contact yet: " + untried);
        }
        return parts.isEmpty() ? "" : " (" + String.join(", ", parts) + ")";
    }

    private String isolation() {
        if (reached > 0 || wasReached) {
            return "";
        } else if (isBlocked()) {
            return "So this run is isolated, and its result says nothing about the group.";
        }
        return known == 0 && ThisMachine.has(listen)
                ? "Only programs on this machine can reach " + listen + "; --listen chooses another address."
                : "";
    }

    private String outgoingAdvice() {
        if (!isBlocked()) {
            return "";
        } else if (!causes.isEmpty()) {
            return causes.iterator().next().advice() + ".";
        } else if (failures.contains(DisconnectReason.UNRESOLVED)) {
            return "This machine cannot resolve the host name of a peer. Let the peers use IP addresses.";
        } else if (silent > 0 || failures.contains(DisconnectReason.TIMED_OUT)) {
            return arePeersLocal
                    ? "A silent peer is probably down or stalled. Check that it runs."
                    : "A silent peer is probably down, or behind a firewall or a home router. Check that it runs, and that its port is open.";
        }
        return "A peer that refuses has probably ended"
                + (ThisMachine.has(listen) ? "" : ", or listens only on the 127.0.0.1 of another machine")
                + ". Check that it runs at the listed address.";
    }

    private String incomingAdvice() {
        if (wasReached || !isOverdue) {
            return "";
        }
        return "No peer has connected back to " + listen
                + (arePeersLocal
                        ? ". Compare"
                        : ". If the peers run on other machines, a firewall or a home router (NAT) probably blocks them:"
                                + " run dsim in their network, or open a port in your firewall and give it with --port. Otherwise, compare")
                + " their --dialect and, in an election, their --order.";
    }

    /// The counts for JSON.
    public Facts facts() {
        return Facts.of(
                "reach",
                "",
                new Fact("known", "", known),
                new Fact("reached", "", reached),
                new Fact("failed", "", failed()),
                new Fact("wasReached", "", wasReached));
    }

    /// All components, for a recording.
    ImmutableMap<String, Object> json() {
        return ImmutableMap.of(
                "known",
                known,
                "reached",
                reached,
                "failures",
                byName(failures),
                "causes",
                byName(causes),
                "silent",
                silent,
                "wasReached",
                wasReached,
                "isOverdue",
                isOverdue,
                "arePeersLocal",
                arePeersLocal,
                "listen",
                listen.toString());
    }

    private static Map<String, Integer> byName(ImmutableMultiset<? extends Enum<?>> reasons) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        reasons.forEachEntry((reason, count) -> counts.put(reason.name(), count));
        return counts;
    }

    private static <E extends Enum<E>> ImmutableMultiset<E> reasons(Map<?, ?> json, String name, Class<E> type)
            throws BrokenRecordException {
        ImmutableMultiset.Builder<E> reasons = ImmutableMultiset.builder();
        if (json.get(name) instanceof Map<?, ?> counts) {
            for (Object reason : counts.keySet()) {
                reasons.addCopies(
                        Enums.getIfPresent(type, reason.toString())
                                .toJavaUtil()
                                .orElseThrow(() -> new BrokenRecordException("unknown reason '" + reason + "'")),
                        count(counts, reason.toString()));
            }
        }
        return reasons.build();
    }

    static ReachedPeers parse(Map<?, ?> json) throws BrokenRecordException {
        return new ReachedPeers(
                count(json, "known"),
                count(json, "reached"),
                reasons(json, "failures", DisconnectReason.class),
                reasons(json, "causes", DisconnectCause.Kind.class),
                count(json, "silent"),
                Objects.equals(json.get("wasReached"), true),
                Objects.equals(json.get("isOverdue"), true),
                Objects.equals(json.get("arePeersLocal"), true),
                LivePlan.recordedAddress(JsonReader.text(json, "listen")));
    }

    private static int count(Map<?, ?> json, String name) throws BrokenRecordException {
        return (int) JsonReader.number(json, name, Integer.MAX_VALUE);
    }
}
