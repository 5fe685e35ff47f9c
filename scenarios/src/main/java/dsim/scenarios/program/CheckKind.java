package dsim.scenarios.program;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.CheckDefinition;
import dsim.check.Doubt;
import dsim.check.Trigger;
import dsim.scenarios.model.Check;
import java.util.Optional;

/// The evidence that a check judges: the events of an algorithm, the lines that programs print, the facts that the
/// rules of `watch` find, or the whole run in a [Checker]. A check of programs declares its kind by implementing this
/// interface in the factory of its condition. The defaults describe a check of an algorithm.
public interface CheckKind {

    /// The kind of an algorithm's checks. They see all events, so no doubt concerns them.
    CheckKind OF_ALGORITHM = _ -> false;

    static CheckKind of(Check<?> check) {
        return check.definition().condition() instanceof CheckKind kind ? kind : OF_ALGORITHM;
    }

    /// Whether the check reads the evidence that a doubt is about.
    boolean restsOn(Doubt doubt);

    /// Whether a pass rests on all the evidence. A check that looks for one line does not need the rest once it has
    /// found that line.
    default boolean needsEverything() {
        return true;
    }

    /// Whether the check matches the lines that programs print.
    default boolean readsLines() {
        return false;
    }

    /// The same check for the lines after an event; empty unless the check [#readsLines].
    default Optional<CheckDefinition<ProgramSettings>> forLinesSince(Trigger event) {
        return Optional.empty();
    }

    /// The nodes to which the scenario has limited the check; empty if it names none.
    default ImmutableList<Address> nodes() {
        return ImmutableList.of();
    }

    /// Whether the check may fail just because a program has not printed something yet.
    default boolean awaitsOutput() {
        return false;
    }

    /// Whether the check holds only if a node does not print certain lines.
    default boolean forbidsLinesOf(Address node) {
        return false;
    }

    /// Whether the check asks a node for this line.
    default boolean demands(Address node, String line) {
        return false;
    }

    /// The kind of fact that the check reads, if it reads facts.
    default Optional<WatchRule.Key> neededFact() {
        return Optional.empty();
    }

    /// Whether a correct program can fail just because no rule matches the line in which it gives up a lock or a peer,
    /// or changes its leader.
    default boolean needsAllFacts() {
        return false;
    }

    /// The user's program that gives the verdict after the run, if there is one.
    default Optional<Checker<?>> checker() {
        return Optional.empty();
    }
}
