package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Section;
import dsim.document.SpaceTime;
import dsim.document.Value;
import dsim.reports.print.JsonPrinter;
import java.util.Set;

/// Merges the own report of a live command with the report of its replayed run.
final class ReplayedCommand {

    private ReplayedCommand() {}

    /// A replay shows the player and the metrics of the run too. The answer and the verdict come from the command's own
    /// report.
    static Document report(Document own, Document ofRun) {
        Set<String> taken = JsonPrinter.object(own).keySet();
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        sections.addAll(Iterables.filter(ofRun.sections(), SpaceTime.class)).addAll(own.sections());
        if (own.sections().stream().noneMatch(Answer.class::isInstance)) {
            sections.add(new Answer(ImmutableList.of(), own.sections()));
        }
        ofRun.sections().stream()
                .filter(section ->
                        !(section instanceof Answer || section instanceof SpaceTime || taken.contains(section.key())))
                .forEach(sections::add);
        sections.add(Facts.topLevel(Facts.fact("result", own.title() + ": " + own.summary())));
        // JSON keeps the command's data, and has a verdict even if the command judges nothing.
        sections.add(new Value.Fields(() -> JsonPrinter.object(own)).asSection());
        sections.add(new Value.Fields(
                        () -> ImmutableMap.of("verdict", ofRun.status().toString(), "summary", ofRun.summary()))
                .asSection());

        return new Document(
                ofRun.title(),
                own.status(),
                own.summary(),
                sections.build(),
                ofRun.data(),
                own.next(),
                own.usageError(),
                own.presentation());
    }
}
