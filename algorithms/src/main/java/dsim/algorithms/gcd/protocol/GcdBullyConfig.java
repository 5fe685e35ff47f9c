package dsim.algorithms.gcd.protocol;

import dsim.actor.Address;
import dsim.algorithm.Corrects;
import dsim.algorithm.Param;
import dsim.algorithm.Range;
import dsim.algorithm.SetByDsim;
import dsim.algorithm.advice.LimitedInSize;
import dsim.algorithms.election.protocol.ElectionOptions;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.document.Numbers;
import java.time.Duration;
import java.util.Optional;

/// Parameters of members that elect (lab 2).
public record GcdBullyConfig(
        @Param(value = "GCD where the group meets", byDefault = "gcd")
        Address gcd,

        @Param(
                value =
                        "which identity wins; without this option, a live run elects the largest (the most days) if you"
                                + " name a dialect, or if the GCD demands BEGIN or HOWDY, and otherwise takes the order of its group",
                byDefault = "largest",
                shared = true)
        IdOrder order,

        @Param(value = "longest round trip; a silent member counts as dead", byDefault = "2s", min = "1ns")
        Duration answerWithin,

        @Param(value = "how long to wait for the new leader before electing again", byDefault = "4s", min = "1ns")
        Duration coordinatorWithin,

        @Param(value = "pause before the next attempt to join", byDefault = "1s", min = "1ns")
        Duration joinAgainAfter,

        @Param(
                value = "pause between probes of the leader, drawn each time",
                byDefault = "500ms..3s",
                min = "1ns",
                absent = "never")
        Optional<Range<Duration>> probeAfter,

        @Param(value = "pretend to fail every 0 s to 10 s, for 1 s to 4 s", byDefault = "false")
        boolean feign,

        @Param(
                value = "share of incoming connections that are closed at once",
                byDefault = "0%",
                unit = Param.Unit.RATIO)
        double unheard,

        @Param(value = "a new leader elects again at once for a member that it has not informed", byDefault = "false")
        @SetByDsim
        boolean informLatecomers,

        @Param(
                value = "an announcement without a name is not credited to a member that refuses connections",
                byDefault = "false")
        @SetByDsim
        boolean rememberRefusals,

        @Param(value = "asking the GCD for the leader's address starts no election", byDefault = "true")
        @SetByDsim
        @Corrects(revision = 7)
        boolean lookUpLeader,

        @Param("a new member asks for the order of its group, and adopts or only checks it") @SetByDsim
        Optional<GroupOrder> groupOrder,

        MessageFormat format)
        implements LimitedInSize {

    /// What a member does with the order that its [inquiry][OrderInquiry] has shown.
    public enum GroupOrder {
        /// The group's order replaces [GcdBullyConfig#order].
        ADOPT,
        /// The member keeps its own order, and only reports the group's order.
        CHECK
    }

    public GcdBullyConfig {
        ElectionOptions.checkWaits(answerWithin, coordinatorWithin);
    }

    /// How long two nodes may lead at once during a handover. If the announcement to the old leader is lost, its next
    /// probe finds the new one.
    public Duration handoverWithin() {
        return probeAfter
                .map(pause -> answerWithin.plus(pause.high()).plus(answerWithin))
                .orElse(answerWithin);
    }

    @Override
    public Optional<String> warningFor(int nodes) {
        if (nodes - 1 <= KnownMembers.MAX_MEMBERS) {
            return Optional.empty();
        }
        return Optional.of("a member of gcd-bully knows at most " + KnownMembers.MAX_MEMBERS + " others, so "
                + Numbers.grouped(nodes) + " members may never agree, and the run may take minutes."
                + " For such a large group, use a scenario with 'run: bully', such as bully-leader-crash");
    }
}
