package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.scenarios.program.ProgramObservation.Unsynced;
import dsim.scenarios.run.text.RunText;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Summarizes the data that the power losses of a run have taken from its programs.
final class LostData {

    private static final int LISTED_MAX = 3;

    private final List<String> listed = new ArrayList<>();
    private boolean hasPowerLoss;
    private int losses;

    void on(TraceEvent event) {
        if (event.subject() instanceof Unsynced loss) {
            hasPowerLoss = true;
            if (!loss.equals(Unsynced.NOTHING) && ++losses <= LISTED_MAX) {
                listed.add("At " + RunText.time(event.timeNanos()) + ", "
                        + event.node().host() + " " + loss + ".");
            }
        }
    }

    /// The summary; empty if no program has lost power.
    Optional<Section> section() {
        if (!hasPowerLoss) {
            return Optional.empty();
        }
        ImmutableList.Builder<String> lines = ImmutableList.<String>builder().addAll(listed);
        if (losses == 0) {
            lines.add("Nothing was lost: all written data had reached the disk.");
        } else if (losses > LISTED_MAX) {
            lines.add("--narrate lists all " + Numbers.grouped(losses) + " losses of data.");
        }
        return Optional.of(new Paragraphs("lostData", "Power loss", lines.build()));
    }
}
