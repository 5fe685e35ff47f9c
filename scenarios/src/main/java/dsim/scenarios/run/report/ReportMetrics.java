package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dsim.algorithm.advice.AdvisingObserver.FoundNumber;
import dsim.check.ClientRequest;
import dsim.check.Requests;
import dsim.document.Column;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.document.Value;
import dsim.network.DropReason;
import dsim.scenarios.model.Group;
import dsim.scenarios.run.Measured;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.report.Circumstances.World;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/// The metrics in the report of a run.
record ReportMetrics(RunResult result, World world) {

    /// Metrics that are summarized in one sentence.
    private static final ImmutableSet<String> IN_SENTENCE = ImmutableSet.of(
            "messages.sent",
            "messages.bytes",
            "messages.delivered",
            "messages.dropped",
            "messages.duplicated",
            "messages.in-flight",
            "messages.surplus",
            "requests.done",
            "requests.refused",
            "requests.unanswered",
            "dropped.by-reason",
            "timers.fired",
            "tcp.retransmissions");

    Facts facts() {
        ImmutableList.Builder<Fact> metrics = ImmutableList.builder();
        metrics.add(new Fact("", "messages", sentence()));
        if (Arrays.stream(ClientRequest.Outcome.values()).anyMatch(outcome -> result.requests(outcome) > 0)) {
            metrics.add(new Fact("", "requests", Requests.summary(result::requests)));
        }
        result.metrics().forEach((name, measured) -> {
            if (measured.doubt().isPresent()) {
                metrics.add(new Fact(name, "", value(measured)));
                metrics.add(new Fact(
                        "", name, "no value, because " + measured.doubt().get().reason()));
                return;
            }
            boolean isUnknown = world == World.LIVE && measured.samples() == 0; // only a simulation could tell
            boolean isIdle = measured.samples() == 0 && isOfPrograms(name);
            metrics.add(new Fact(name, IN_SENTENCE.contains(name) || isUnknown || isIdle ? "" : name, value(measured)));
        });
        return new Facts("metrics", "Metrics", metrics.build());
    }

    /// Programs have the metrics of all kinds of labs, of which most do not apply.
    private boolean isOfPrograms(String metric) {
        return result.scenario().groups().stream()
                .filter(Group::runsPrograms)
                .flatMap(group -> group.algorithm().metrics().stream())
                .anyMatch(definition -> definition.name().equals(metric));
    }

    private String sentence() {
        Measured reasons = result.metrics().get("dropped.by-reason");
        String dropped = reasons == null
                ? ""
                : reasons.parts().entrySet().stream()
                        .map(reason -> reason.getKey() + " " + Numbers.grouped(reason.getValue(), 0))
                        .collect(Collectors.joining(", "));
        return number("messages.sent") + " sent (" + number("messages.bytes") + " bytes), "
                + number("messages.delivered") + " delivered, " + number("messages.dropped") + " dropped"
                + (dropped.isEmpty() ? "" : " (" + dropped + ")") + ", " + number("messages.duplicated")
                + " duplicated" + balance() + retransmissions() + "; " + number("timers.fired")
                + (number("timers.fired").equals("1") ? " timer" : " timers") + " fired";
    }

    private String retransmissions() {
        Measured repeated = result.metrics().get("tcp.retransmissions");
        long count = repeated == null ? 0 : (long) repeated.value().orElse(0);
        return count == 0 ? "" : "; " + Numbers.counted(count, "TCP segment") + " retransmitted";
    }

    /// Accounts for the remaining messages, if the counts do not add up.
    private String balance() {
        boolean isSimulated = world == World.SIMULATED;
        return clause("messages.in-flight", isSimulated ? "in flight" : "in flight or to other programs")
                + clause("messages.surplus", isSimulated ? "more read than written" : "more received than sent");
    }

    private String clause(String metric, String words) {
        return number(metric).equals("0") ? "" : ", " + number(metric) + " " + words;
    }

    private String number(String name) {
        Measured measured = result.metrics().get(name);
        return Numbers.grouped(measured == null ? 0 : measured.value().orElse(0), 0);
    }

    private static Value value(Measured measured) {
        String unit = measured.unit().symbol();
        Optional<Value.Quantity> value = measured.value().isPresent()
                ? Optional.of(number(measured.value().getAsDouble(), unit))
                : Optional.empty();
        return measured.isParted()
                ? new Value.Total(
                        value, ImmutableMap.copyOf(Maps.transformValues(measured.parts(), part -> number(part, ""))))
                : value.<Value>map(number -> number).orElse(Value.NONE);
    }

    private static Value.Quantity number(double number, String unit) {
        return new Value.Quantity(number, Measured.decimals(number), unit);
    }

    /// All metrics, and then the results of a live command, one value per row.
    Table data(Iterable<FoundNumber> results) {
        Table.Builder table = Table.titled(
                "",
                "Metrics",
                Column.words("name", "name"),
                Column.words("part", "part"),
                Column.numbers("value", "value", ""),
                Column.words("unit", "unit"));
        result.metrics().forEach((name, measured) -> {
            Value unit = Value.of(measured.unit().symbol());
            measured.value().ifPresent(value -> table.row(name, "", number(value, ""), unit));
            measured.parts().forEach((part, value) -> table.row(name, part, number(value, ""), unit));
        });
        results.forEach(
                found -> table.row("result." + found.name(), found.part(), number(found.value(), ""), found.unit()));
        return table.build();
    }

    /// Whether anything has arrived, even bytes that were no message.
    boolean hasReceived() {
        Measured dropped = result.metrics().get("dropped.by-reason");
        return !number("messages.delivered").equals("0")
                || (dropped != null && dropped.parts().containsKey(DropReason.MALFORMED.toString()));
    }
}
