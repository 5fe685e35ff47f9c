package dsim.scenarios.program;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.grack.nanojson.JsonObject;
import dsim.document.Column;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A part of an assignment that has points: a check, or a named part of a checker.
///
/// @param id tells it from the other duties of the class
/// @param name its name in reports, which other duties may have too
/// @param status passed, failed, or vacuous if it is open
/// @param reason why it has not passed, or what a checker could not verify although it has passed
/// @param atNanos when it has failed, if that is known
/// @param nodes where it has failed
public record Duty(
        Id id,
        String name,
        BigDecimal points,
        Status status,
        String reason,
        Optional<Long> atNanos,
        ImmutableList<String> nodes) {

    /// The identity of a duty. The wording of a check is no part of it, because a class list may change that for one
    /// student.
    ///
    /// @param check the position of its check in the scenario
    /// @param checker the file of the checker that has named the duty; empty if the whole check is the duty
    /// @param part the name that the checker has given it, or empty
    public record Id(int check, String checker, String part) {

        /// A check that has the key `points`.
        public static Id ofCheck(int position) {
            return new Id(position, "", "");
        }
    }

    /// Reads the object of [#json]. The script `call_checker.py` writes such objects too, without an identity.
    public static Duty parse(Map<?, ?> object) {
        JsonObject json = new JsonObject();
        object.forEach((name, value) -> json.put((String) name, value));
        return new Duty(
                new Id(json.getInt("check"), json.getString("checker", ""), json.getString("part", "")),
                json.getString("name"),
                new BigDecimal(json.getString("points")),
                Status.valueOf(json.getString("status")),
                json.getString("reason"),
                Optional.ofNullable(json.getNumber("atNanos")).map(Number::longValue),
                ImmutableList.copyOf(Iterables.filter((List<?>) json.getOrDefault("nodes", List.of()), String.class)));
    }

    public ImmutableMap<String, Object> json() {
        ImmutableMap.Builder<String, Object> json = ImmutableMap.<String, Object>builder()
                .put("check", id.check)
                .put("checker", id.checker)
                .put("part", id.part)
                .put("name", name)
                .put("points", points.toPlainString())
                .put("status", status.name())
                .put("reason", reason)
                .put("nodes", nodes);
        atNanos.ifPresent(time -> json.put("atNanos", time));
        return json.buildOrThrow();
    }

    /// This duty as a part of the checker at a position of the scenario.
    public Duty in(int position, Checker<?> checker) {
        return new Duty(new Id(position, checker.file(), name), name, points, status, reason, atNanos, nodes);
    }

    /// This duty with a result that has no time or place.
    public Duty judged(Status otherStatus, String why) {
        return new Duty(id, name, points, otherStatus, why, Optional.empty(), ImmutableList.of());
    }

    /// Points with the decimals that they need.
    public static Value shown(BigDecimal points) {
        return Value.of(
                points.doubleValue(), Math.max(0, points.stripTrailingZeros().scale()));
    }

    /// A row for each duty.
    public static Table table(List<Duty> duties) {
        return Table.of("duties", "Duties", duties)
                .words("duty", "duty", Duty::name)
                .numbers("points", "points", duty -> shown(duty.points))
                .words("result", "result", Duty::result)
                .with(Column.numbers("at", "at", "s"), duty -> duty.atNanos.map(Value.Time::new))
                .words("nodes", "nodes", duty -> String.join(", ", duty.nodes))
                .with(Column.below("reason", "reason"), Duty::reason)
                .build();
    }

    private Object result() {
        return status == Status.VACUOUS ? "open" : status == Status.PASS;
    }
}
