package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.advice.PassiveObserver;
import dsim.algorithms.gossip.history.DeathWords;
import dsim.algorithms.gossip.history.Deaths;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Emphasis;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.scenarios.program.check.ProgramDeaths.Crash;
import dsim.scenarios.program.check.ProgramDeaths.FalseDeath;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/// Tells which programs have given up a crashed peer and when, and which live peer was given up.
record DeathAnswer(ProgramDeaths deaths) implements PassiveObserver {

    private record Row(long atNanos, String reporter, Crash crash) {}

    @Override
    public ImmutableList<Section> sections() {
        if (deaths.crashes().isEmpty() && deaths.falseDeaths().isEmpty()) {
            return ImmutableList.of();
        } else if (!deaths.hasUnlinkRule()) {
            return ImmutableList.of(Answer.of("To see who notices the crash of "
                    + DeathWords.listed(peers(deaths.crashes(), _ -> true)) + ", add " + DeathChecks.UNLINK_RULE
                    + "."));
        }
        Answer problems = Emphasis.PROBLEM.of(
                DeathWords.unwatched(peers(deaths.unreported(), crash -> !crash.isWatched())),
                DeathWords.undetected(peers(deaths.unreported(), Crash::isWatched)),
                idleRule(),
                falseDeaths());
        Answer restarts = Answer.of(DeathWords.unnoticedRestarts(
                peers(deaths.crashes(), crash -> crash.hasRestarted() && !crash.isReported())));
        return ImmutableList.of(table(), Answer.in(List.of(reported(), restarts, problems)));
    }

    private static List<String> peers(List<Crash> crashes, Predicate<Crash> isChosen) {
        return crashes.stream()
                .filter(isChosen)
                .map(crash -> crash.peer)
                .distinct()
                .toList();
    }

    /// A sentence for each reported crash. Many crashes share one sentence.
    private Answer reported() {
        List<Crash> reported =
                deaths.crashes().stream().filter(Crash::isReported).toList();
        return reported.size() > Deaths.DEATHS_TOLD
                ? Answer.of(DeathWords.manyReported(peers(reported, _ -> true)))
                : Answer.of(reported.stream().map(DeathAnswer::story).toArray(String[]::new));
    }

    private static String story(Crash crash) {
        long firstNanos = Collections.min(crash.reports.values());
        return crash.peer + " is reported dead by "
                + DeathWords.reporters(ImmutableList.copyOf(crash.reports.keySet()), firstNanos) + ", "
                + DeathWords.time(firstNanos - crash.atNanos) + " after its crash.";
    }

    /// A wrong pattern looks like a program that never notices a crash.
    private String idleRule() {
        boolean isIdle =
                deaths.falseDeaths().isEmpty() && deaths.crashes().stream().noneMatch(Crash::isReported);
        return isIdle && deaths.unreported().stream().anyMatch(Crash::isWatched)
                ? "If your peers need more time, run longer; if they do print a report, correct the rule with 'unlink'."
                : "";
    }

    private String falseDeaths() {
        List<FalseDeath> all = deaths.falseDeaths();
        if (all.isEmpty()) {
            return "";
        }
        return "At " + DeathWords.time(all.getFirst().report().timeNanos()) + ", "
                + all.getFirst().clause()
                + (all.size() > 1 ? "; the same happened to " + Numbers.counted(all.size() - 1, "other peer") : "")
                + ".";
    }

    private Table table() {
        List<Row> rows = deaths.crashes().stream()
                .flatMap(crash -> crash.reports.entrySet().stream()
                        .map(report -> new Row(report.getValue(), report.getKey(), crash)))
                .sorted(Comparator.comparingLong(Row::atNanos))
                .toList();
        return Table.of("crashReports", "Reports of crashed peers", rows)
                .with(Column.numbers("at", "time", "s"), row -> new Value.Time(row.atNanos))
                .words("reporter", "reporter", Row::reporter)
                .words("dead", "dead peer", row -> row.crash.peer)
                .with(
                        Column.numbers("delay", "after the crash", "s"),
                        row -> new Value.Time(row.atNanos - row.crash.atNanos))
                .build();
    }
}
