package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Numbers;
import dsim.reports.print.PlainText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The story of a run in a short answer. A long story folds random faults and changes of roles, but never a planned
/// fault.
final class StoryRows {

    /// A story with more rows is long.
    private static final int ROWS_MAX = 8;

    /// The rows that a long story keeps at each of its ends.
    private static final int END_ROWS = 2;

    private record Row(String time, String words, boolean hasPlannedFault) {

        Row then(Row next) {
            return new Row(time, words + ", then " + next.words, hasPlannedFault || next.hasPlannedFault);
        }
    }

    private final ImmutableList<Row> rows;
    private final int timeWidth;
    private final boolean endsWithFault;

    StoryRows(RunStory story, long endNanos) {
        Map<String, Row> byTime = new LinkedHashMap<>();
        story.moments().forEach((nanos, words) -> {
            Row row = new Row(story.time(nanos), words, story.hasPlannedFaultAt(nanos));
            byTime.merge(row.time, row, Row::then);
        });
        this.rows = ImmutableList.copyOf(byTime.values());
        this.endsWithFault = story.endsWithFault();
        this.timeWidth = story.time(endNanos).length();
    }

    int count() {
        return rows.size();
    }

    /// Whether the last change of a role may be folded, because faults follow it.
    boolean mayHideLastRoles() {
        return isLong() && endsWithFault;
    }

    private boolean isLong() {
        return rows.size() > ROWS_MAX;
    }

    /// The rows to show.
    ///
    /// @param total a phrase about the whole run, for the last row; may be empty
    Facts endingWith(String total) {
        ImmutableList.Builder<Fact> lines = ImmutableList.builder();
        List<Fact> folded = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Fact line = line(rows.get(i).time, rows.get(i).words);
            if (isKept(i)) {
                lines.addAll(
                        folded.size() > 1
                                ? List.of(line("...", Numbers.grouped(folded.size()) + " more events"))
                                : folded);
                lines.add(line);
                folded.clear();
            } else {
                folded.add(line);
            }
        }
        if (!total.isEmpty()) {
            lines.add(line("in all", total));
        }
        return Facts.topLevel(lines.build());
    }

    /// The row after a planned fault is kept too, because it usually shows how the nodes react.
    private boolean isKept(int index) {
        boolean isAtEnd = index < END_ROWS || index >= rows.size() - END_ROWS;
        return !isLong() || isAtEnd || rows.get(index).hasPlannedFault || rows.get(index - 1).hasPlannedFault;
    }

    private Fact line(String time, String words) {
        return new Fact("", PlainText.rightAligned(time, timeWidth), words);
    }
}
