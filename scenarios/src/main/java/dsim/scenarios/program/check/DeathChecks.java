package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableSet;
import dsim.algorithms.gossip.history.DeathWords;
import dsim.check.Condition;
import dsim.document.Numbers;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.check.ProgramDeaths.Crash;
import dsim.scenarios.program.check.ProgramDeaths.FalseDeath;
import java.util.Optional;
import java.util.function.Supplier;

/// The conditions on [ProgramDeaths], which receives each event before they do.
public final class DeathChecks {

    static final String DEAD_REPORTED = "dead-reported";
    static final String NO_UNREPORTED_DEATHS = "no-unreported-deaths";
    static final String NO_FALSE_DEATHS = "no-false-deaths";

    /// dsim's own gossip peers have checks of the same names.
    public static final ImmutableSet<String> NAMES =
            ImmutableSet.of(DEAD_REPORTED, NO_UNREPORTED_DEATHS, NO_FALSE_DEATHS);

    static final String UNLINK_RULE = "a 'watch' rule such as {line: 'Dead neighbour (\\S+)', unlink: $1}";

    private DeathChecks() {}

    static Condition deadReported(ProgramDeaths deaths) {
        return withRule(
                deaths,
                allReported(deaths).judging("crash", () -> reported(deaths)).advising(DeathWords.CRASH_A_PEER));
    }

    static Condition noUnreportedDeaths(ProgramDeaths deaths) {
        return withRule(
                deaths, allReported(deaths).judging("peer", deaths::linkedPeers).advising(DeathWords.LINK_PEERS));
    }

    private static Condition allReported(ProgramDeaths deaths) {
        return Condition.reading(
                deaths,
                _ -> due(deaths).isEmpty(),
                _ -> due(deaths)
                        .map(crash -> crash.peer + " has been down since " + DeathWords.time(crash.atNanos)
                                + ", and no neighbour has reported it")
                        .orElseGet(() -> summary(deaths)),
                _ -> due(deaths).map(crash -> Group.address(crash.peer)));
    }

    private static Optional<Crash> due(ProgramDeaths deaths) {
        return deaths.unreported().stream().filter(Crash::isWatched).findFirst();
    }

    private static long reported(ProgramDeaths deaths) {
        return deaths.crashes().stream().filter(Crash::isReported).count();
    }

    private static String summary(ProgramDeaths deaths) {
        if (deaths.crashes().isEmpty()) {
            return "no peer crashed";
        }
        int unwatched = deaths.unreported().size();
        return "the programs reported " + reported(deaths) + " of "
                + Numbers.counted(deaths.crashes().size(), "crashed peer")
                + (unwatched == 0 ? "" : "; " + unwatched + " had no live neighbour that could report the crash");
    }

    static Condition noFalseDeaths(ProgramDeaths deaths) {
        Supplier<Optional<FalseDeath>> first =
                () -> deaths.falseDeaths().stream().findFirst();
        Condition condition = Condition.reading(
                        deaths,
                        _ -> first.get().isEmpty(),
                        _ -> first.get().map(FalseDeath::clause).orElse(DeathWords.noFalseDeath(deaths.linkedPeers())),
                        _ -> first.get().map(death -> death.report().node()))
                .involving(() -> first.get().map(death -> Group.address(death.peer())).stream()
                        .toList())
                .quoting(() -> first.get().map(FalseDeath::report).stream().toList())
                .judging("peer", deaths::linkedPeers)
                .advising(DeathWords.LINK_PEERS);
        return withRule(deaths, condition);
    }

    /// Without a rule for `unlink`, dsim sees no report, so the check is vacuous.
    private static Condition withRule(ProgramDeaths deaths, Condition condition) {
        return deaths.hasUnlinkRule()
                ? condition
                : Condition.reading(
                                deaths,
                                _ -> true,
                                _ -> "no rule with 'unlink' says which line reports a dead peer",
                                _ -> Optional.empty())
                        .judging("report", () -> 0)
                        .advising("Add " + UNLINK_RULE);
    }
}
