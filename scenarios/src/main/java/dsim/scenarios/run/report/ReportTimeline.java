package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.document.Column;
import dsim.document.Table;
import dsim.document.Value;
import dsim.document.WordList;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.scenarios.run.RoleChange;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.text.FaultText;
import dsim.scenarios.run.text.RunText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/// The tables of the faults and the role changes in the report of a run.
record ReportTimeline(RunResult result) {

    private static final int HOLDERS_MAX = 4;

    /// The events of one instant, rounded to milliseconds.
    private static final class Moment {
        private final long atNanos;
        private final List<String> faults = new ArrayList<>();
        private final List<String> faultsInWords = new ArrayList<>();
        private final Map<String, String> roles = new LinkedHashMap<>();

        Moment(long atNanos) {
            this.atNanos = atNanos;
        }
    }

    /// Faults and role changes in order of time. A hidden table has no title, and appears only in JSON.
    Table table(boolean isHidden) {
        Map<Long, Moment> moments = new TreeMap<>();
        FaultText words = new FaultText(result.scenario());
        for (FaultReport.Line line : result.ledger().lines()) {
            Moment moment =
                    at(moments, line.armedAtNanos().orElse(line.entry().at().toNanos()));
            moment.faults.add(fault(line));
            moment.faultsInWords.add(
                    words.of(line) + (line.nodes().isEmpty() && line.affected() > 0 ? " (" + line.effect() + ")" : ""));
        }
        Map<String, String> now = new LinkedHashMap<>();
        for (RoleChange change : result.roles()) {
            at(moments, change.atNanos()).roles.put(change.role(), holders(change.holders()));
            now.put(change.role(), "none");
        }
        ImmutableList.Builder<Column> columns = ImmutableList.builder();
        columns.add(
                Column.numbers("at", "time", "s"), Column.words("fault", ""), Column.words("", "fault and its effect"));
        now.keySet().forEach(role -> columns.add(Column.words(role, role)));
        ImmutableList.Builder<ImmutableList<Value>> rows = ImmutableList.builder();
        for (Moment moment : moments.values()) {
            now.putAll(moment.roles);
            ImmutableList.Builder<Value> row = ImmutableList.builder();
            row.add(
                    new Value.Time(moment.atNanos),
                    Value.of(String.join("; ", moment.faults)),
                    Value.of(String.join("; ", moment.faultsInWords)));
            now.values().forEach(holders -> row.add(Value.of(holders)));
            rows.add(row.build());
        }
        return new Table("timeline", moments.isEmpty() || isHidden ? "" : "Timeline", columns.build(), 1, rows.build());
    }

    private static Moment at(Map<Long, Moment> moments, long nanos) {
        return moments.computeIfAbsent(Math.round(nanos / 1e6), _ -> new Moment(nanos));
    }

    /// The fault as the scenario states it, for programs that read the report.
    private static String fault(FaultReport.Line line) {
        FaultSchedule.Entry entry = line.entry();
        String lasting = entry.lasting()
                .map(each -> " for " + RunText.time(each.toNanos()))
                .orElse("");
        return entry.text() + lasting + ": " + line.effect()
                + (line.isIdle() && line.armedAtNanos().isPresent() ? " (NO EFFECT)" : "");
    }

    private static String holders(ImmutableList<Address> holders) {
        return holders.isEmpty() ? "none" : WordList.abridged(Lists.transform(holders, Address::host), HOLDERS_MAX);
    }

    /// The faults as data for export. Readers see them in the timeline.
    Table faults() {
        return Table.of("faults", "", result.ledger().lines())
                .words("fault", "fault", line -> line.entry().text())
                .with(Column.numbers("armedAt", "armed at", "s"), line -> time(line.armedAtNanos()))
                .with(Column.numbers("firedAt", "fired at", "s"), line -> time(line.firedAtNanos()))
                .numbers("affected", "affected", FaultReport.Line::affected)
                .words("effect", "effect", FaultReport.Line::effect)
                .build();
    }

    private static Value time(OptionalLong nanos) {
        return nanos.isPresent() ? new Value.Time(nanos.getAsLong()) : Value.NONE;
    }
}
