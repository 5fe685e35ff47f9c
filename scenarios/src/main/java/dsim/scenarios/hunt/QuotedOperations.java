package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.check.Operation;
import dsim.check.Verdict;
import dsim.fault.FaultReport;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the operations of clients that the explanation of a failure quotes, and the faults between them. */
final class QuotedOperations implements TraceSink {

    /** A line that belongs to no column. */
    record Row(long atNanos, String text) {}

    private record Caller(Address node, long id) {}

    private final Failure failure;

    /** See {@link Verdict#quoted}. */
    private final ImmutableSet<Long> quoted;

    private long position;
    private final Map<Caller, String> open = new HashMap<>();
    private final List<Row> rows = new ArrayList<>();

    QuotedOperations(Failure failure, List<Verdict> verdicts) {
        this.failure = failure;
        this.quoted =
                verdicts.stream().flatMap(verdict -> verdict.quoted().stream()).collect(ImmutableSet.toImmutableSet());
    }

    @Override
    public void on(TraceEvent event) {
        if (!(event.subject() instanceof Operation operation) || event.kind() != TraceEvent.Kind.OBSERVATION) {
            return;
        }
        position++;
        Caller caller = new Caller(event.node(), operation.id());
        if (operation instanceof Operation.Done done) {
            String begun = open.remove(caller);
            if (begun != null && event.timeNanos() <= failure.atNanos()) {
                String result = begun.startsWith(event.node().host() + " read")
                        ? " -> " + done.value().orElse("nothing")
                        : "";
                rows.add(new Row(event.timeNanos(), "ends:   " + begun + result));
            }
            return;
        }
        if (quoted.contains(position)) {
            String text = event.node().host() + " " + words(operation);
            open.put(caller, text);
            rows.add(new Row(event.timeNanos(), "begins: " + text));
        }
    }

    private static String words(Operation operation) {
        if (operation instanceof Operation.Write write) {
            return ("write " + write.key()).strip() + " = " + write.value();
        } else if (operation instanceof Operation.Read read) {
            return ("read " + read.key()).strip();
        } else if (operation instanceof Operation.CompareAndSet cas) {
            return ("cas " + cas.key()).strip();
        }
        return ("remove " + ((Operation.Remove) operation).key()).strip();
    }

    /** The operations, then the faults that lasted at some time between the first one and the failure. Empty without the former. */
    ImmutableList<Row> rows(FaultReport faults) {
        ImmutableList.Builder<Row> all = ImmutableList.<Row>builder().addAll(rows);
        for (FaultReport.Line fault : faults.lines()) {
            if (rows.isEmpty() || fault.affected() == 0) {
                continue;
            }
            long from = fault.armedAtNanos().orElse(0);
            long to = fault.entry()
                    .lasting()
                    .map(lasting -> from + lasting.toNanos())
                    .orElse(Long.MAX_VALUE);
            if (from <= failure.atNanos() && to >= rows.get(0).atNanos()) {
                String text = fault.entry().text();
                all.add(new Row(from, "fault:  " + text + " (" + fault.effect() + ")"));
                if (to <= failure.atNanos()) {
                    all.add(new Row(to, "over:   " + text));
                }
            }
        }
        return all.build();
    }
}
