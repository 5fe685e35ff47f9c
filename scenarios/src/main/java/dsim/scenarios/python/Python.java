package dsim.scenarios.python;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithm.Aggregate;
import dsim.algorithm.Algorithm;
import dsim.algorithm.CheckDefinition;
import dsim.algorithm.Deployment;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.Param;
import dsim.algorithm.Sentences;
import dsim.algorithms.election.ElectionMessages;
import dsim.algorithms.gcd.GroupMessage;
import dsim.check.Condition;
import dsim.check.Verdict;
import dsim.sim.socket.PayloadTransport;
import dsim.trace.Payload;
import java.util.Optional;

/** Describes groups with {@code python:} as an algorithm: their action, checks, role and narration. */
public final class Python {

    /** The action {@code type}. */
    public record Typed(
            @Param("the line, with placeholders as in 'input'")
            String line) {

        /** Checks the placeholders. */
        public Typed {
            new Template(line).expand("", 1, node -> 0);
        }
    }

    /** The check that every scenario with programs has. */
    public static final CheckDefinition<PythonConfig> NO_EXCEPTION = new CheckDefinition<>(
            "no-exception", "no thread of a program ends with an exception", (run, shared) -> noException(run));

    /** The metric that reports show only if the programs have elected. */
    public static final String ELECTION_MESSAGES = "election.messages";

    private static final Aggregate<Leaders> LEADERS = new Aggregate<>(Leaders::new);

    public static final Algorithm<PythonConfig, Payload, Void> ALGORITHM = Algorithm.<PythonConfig, Payload, Void>named(
                    "python", PythonConfig.class, Payload.class, group -> context -> {
                        throw new IllegalStateException("a program has no actor");
                    })
            .summary("your own Python program, unchanged; 'dsim new python NAME' creates an example")
            .example("nodes: {p: {python: \"peer.py {6000+n}\", count: 4}}")
            .revision(2, "programs see times of files, locks, signals, epoll, SQLite and a restart as on Linux")
            .transport(config -> new PayloadTransport())
            .action(
                    "type",
                    "types a line on standard input",
                    Typed.class,
                    typed -> new Payload("Input", typed.line(), ByteString.empty(), false))
            .check(NO_EXCEPTION.name(), NO_EXCEPTION.doc(), NO_EXCEPTION.condition())
            .role("leader", "a live node whose last matching line says that it leads", LEADERS)
            .check(
                    "leader-agreed",
                    "one node leads and all live nodes know it",
                    (run, shared) -> LeaderChecks.agreed(shared.of(LEADERS)))
            .check(
                    "at-most-one-leader",
                    "never two live leaders for longer than 'handover'",
                    (run, shared) -> LeaderChecks.atMostOne(shared.of(LEADERS), run))
            .check("two-leaders", "two live nodes lead at once", (run, shared) -> LeaderChecks.two(shared.of(LEADERS)))
            .metric(
                    ELECTION_MESSAGES,
                    MetricDefinition.Unit.COUNT,
                    "election messages by type; those to dead nodes separately",
                    () -> new ElectionMessages(GroupMessage.COUNTED, ImmutableMap.of()))
            .narrator(new Sentences()
                    .on(ProgramObservation.Printed.class, (node, printed) -> node + ": " + printed.line())
                    .on(
                            ProgramObservation.Logged.class,
                            (node, logged) -> node + " > " + logged.file() + ": " + logged.line())
                    .on(ProgramObservation.Raised.class, Python::raised)
                    .on(
                            ProgramObservation.Exited.class,
                            (node, exited) -> node + " exits with status " + exited.status())
                    .on(
                            ProgramObservation.Waiting.class,
                            (node, waiting) -> waiting.places().isEmpty()
                                    ? ""
                                    : node + " still waits at " + String.join(", ", waiting.places())))
            .details(event ->
                    event.subject() instanceof ProgramObservation.Raised raised ? raised.stack() : ImmutableList.of())
            .build();

    private Python() {}

    /** Whether the explanation of a verdict may contain what a program has printed or raised. */
    public static boolean quotesProgram(Verdict verdict) {
        return verdict.name().endsWith(NO_EXCEPTION.name()) || verdict.name().contains("prints '");
    }

    private static String raised(String node, ProgramObservation.Raised raised) {
        return node + " raised " + raised;
    }

    private static Condition noException(Deployment<PythonConfig> run) {
        ImmutableSet<Address> judged = run.groups().stream()
                .filter(group -> group.config().exceptions() == PythonConfig.Exceptions.FAIL)
                .flatMap(group -> group.nodes().stream())
                .collect(ImmutableSet.toImmutableSet());
        return Condition.until(
                event -> event.subject() instanceof ProgramObservation.Raised raised && judged.contains(event.node())
                        ? Optional.of(raised(event.node().host(), raised))
                        : Optional.empty(),
                () -> "no uncaught exception" + (judged.size() < run.nodes().size() ? " where none is allowed" : ""));
    }
}
