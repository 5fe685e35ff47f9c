package dsim.scenarios.program;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dsim.document.Column;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.trace.TraceSink;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * A part of an assignment that has points: a check, or a named part of a checker.
 *
 * @param check the name of the check that has judged it
 * @param status passed, failed, or vacuous if it is open
 * @param reason why it has not passed
 * @param atNanos when it has failed, if that is known
 * @param nodes where it has failed
 */
public record Duty(
        String check,
        String name,
        BigDecimal points,
        Status status,
        String reason,
        Optional<Long> atNanos,
        ImmutableList<String> nodes) {

    /** A listener of a run that also gets the duties which its checkers have judged. */
    public interface Listener extends TraceSink {

        void onDuties(List<Duty> duties);
    }

    /** Reads a {@link #line}. The script {@code call_checker.py} writes these too. */
    public static Duty parse(String line) {
        List<String> fields = Splitter.on('\t').splitToList(line);
        return new Duty(
                fields.get(0),
                fields.get(1),
                new BigDecimal(fields.get(2)),
                Status.valueOf(fields.get(3)),
                fields.get(4),
                Optional.of(fields.get(5)).filter(time -> !time.isEmpty()).map(Long::valueOf),
                ImmutableList.copyOf(Splitter.on(' ').omitEmptyStrings().split(fields.get(6))));
    }

    /** The components between tabs. */
    public String line() {
        return String.join(
                "\t",
                check.replace('\t', ' '),
                name.replace('\t', ' '),
                points.toPlainString(),
                status.name(),
                reason.replace('\t', ' '),
                atNanos.map(String::valueOf).orElse(""),
                String.join(" ", nodes));
    }

    /** This duty as a part of a check. */
    public Duty in(String otherCheck) {
        return new Duty(otherCheck, name, points, status, reason, atNanos, nodes);
    }

    /** This duty with a result that has no time or place. */
    public Duty judged(Status otherStatus, String why) {
        return new Duty(check, name, points, otherStatus, why, Optional.empty(), ImmutableList.of());
    }

    /** Points with the decimals that they need. */
    public static Value shown(BigDecimal points) {
        return Value.of(
                points.doubleValue(), Math.max(0, points.stripTrailingZeros().scale()));
    }

    /** A row for each duty. */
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
