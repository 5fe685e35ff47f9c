package dsim.algorithms.raft;

import com.google.common.collect.ImmutableList;
import dsim.trace.Routine;

/// Messages between Raft nodes.
public sealed interface RaftMessage extends RaftInput {

    /// A message that belongs to a term. Older terms are over.
    sealed interface OfTerm extends RaftMessage {

        long term();
    }

    /// An entry of the log.
    ///
    /// @param term in which a leader received it
    record Entry(long term, String command) {}

    /// A candidate asks for a vote.
    ///
    /// @param lastIndex the number of entries in its log
    /// @param lastTerm the term of the last one; 0 if there is none
    record RequestVote(long term, int lastIndex, long lastTerm) implements OfTerm {}

    record Vote(long term, boolean isGranted) implements OfTerm {}

    /// A leader replicates its log, and shows that it is alive.
    ///
    /// @param previousIndex number of entries before these
    /// @param previousTerm the term of the last entry before these; 0 if there is none
    /// @param committed how many entries are committed
    record AppendEntries(long term, int previousIndex, long previousTerm, ImmutableList<Entry> entries, int committed)
            implements OfTerm, Routine {}

    /// Answers [AppendEntries].
    ///
    /// @param isAccepted whether the logs agree up to the new entries
    /// @param index how many entries agree; if not accepted, where to try next
    record Appended(long term, boolean isAccepted, int index) implements OfTerm, Routine {}

    /// A client's command. A follower forwards it to the leader.
    record Append(String command) implements RaftMessage {}
}
