package dsim.check;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/// Something about a run that dsim could only guess. Whoever notices a doubt only describes it. The result of the run
/// lists all doubts, and one class decides which numbers and verdicts remain.
///
/// @param about the evidence that is uncertain
/// @param node the node that the doubt is about, or [TraceEvent#noNode()]
/// @param reason what is uncertain, as a clause without a full stop
/// @param advice what the user can do, as a sentence without a full stop; empty if the reason says it
public record Doubt(Kind kind, ImmutableSet<Basis> about, Address node, String reason, String advice) {

    /// The ways in which evidence can be uncertain.
    public enum Kind {
        /// A program has exited with an error, so its later evidence is missing. All that dsim has seen is certain.
        EXIT,
        /// dsim may have missed some evidence. A violation in the rest of the evidence still counts.
        MISSING,
        /// dsim may have misread the evidence, so not even a violation is certain.
        MISLEADING,
        /// dsim itself has stood still in a [Basis.Period], so it may have made the nodes miss a deadline.
        DELAY
    }

    /// An aggregate, a metric or a host that can notice doubts. A run asks each of its sinks that is a source.
    public interface Source {

        /// The doubts at the end of the run.
        List<Doubt> doubts();
    }

    /// A doubt that is about no single node.
    public Doubt(Kind kind, Basis about, String reason, String advice) {
        this(kind, ImmutableSet.of(about), TraceEvent.noNode(), reason, advice);
    }

    public boolean concerns(Collection<? extends Basis> evidence) {
        return !Collections.disjoint(about, evidence);
    }

    /// The reason and the advice, without a final full stop.
    public String withAdvice() {
        return advice.isEmpty() ? reason : reason + ". " + advice;
    }
}
