package dsim.scenarios.show.diagram;

import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.report.RunReport;
import dsim.trace.TraceEvent.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The captions below the picture of a run, by their time in nanoseconds.
final class Captions {

    private static final int LISTED_MAX = 100;

    /// The faults with their ends, the lasting changes of roles, and the failed checks.
    final NavigableMap<Long, String> story;

    /// The story and the news of the algorithms.
    final NavigableMap<Long, String> important;

    /// All captions, including the short changes of roles, so that no caption names a holder that the picture no longer
    /// has.
    final NavigableMap<Long, String> all;

    Captions(SpaceTimeRecorder recorded, RunResult result, List<Cut> cuts) {
        story = new TreeMap<>(RunReport.story(result));
        cuts.stream()
                .filter(cut -> cut.toNanos() < result.virtualNanos())
                .forEach(cut -> story.putIfAbsent(cut.toNanos(), "the network heals"));
        returns(recorded).forEach(story::putIfAbsent);
        result.verdicts().stream()
                .filter(verdict -> !verdict.holds())
                .forEach(verdict -> story.put(verdict.atNanos(), "✗ the check '" + verdict.name() + "' fails"));
        important = new TreeMap<>(story);
        Map<Long, String> roles =
                RunReport.roleChanges(result); // they tell how an instant ends; its news may be outdated by then
        recorded.appearances.news.forEach(
                (nanos, news) -> important.putIfAbsent(nanos, roles.getOrDefault(nanos, news)));
        recorded.onset.of(result).ifPresent(nanos -> {
            String event = important.getOrDefault(nanos, roles.getOrDefault(nanos, ""));
            String words = (event.isEmpty() ? "" : event + "; ") + "the condition is now false until its check fails";
            story.put(nanos, words);
            important.put(nanos, words);
        });
        all = new TreeMap<>(important);
        roles.forEach(all::putIfAbsent);
    }

    /// The restarts, and the ends of pauses.
    private static Map<Long, String> returns(SpaceTimeRecorder recorded) {
        Map<Long, String> returns = new HashMap<>();
        Map<Integer, Kind> outages = new HashMap<>();
        for (RecordedEvent event : recorded.events) {
            if (event.kind == Kind.CRASH || event.kind == Kind.PAUSE) {
                outages.put(event.node, event.kind);
            } else if ((event.kind == Kind.START || event.kind == Kind.RESUME) && outages.remove(event.node) != null) {
                returns.merge(
                        event.atNanos,
                        recorded.places.get(event.node) + (event.kind == Kind.START ? " restarts" : " resumes"),
                        (_, _) -> "several nodes return");
            }
        }
        return returns;
    }

    /// The captions in the list beside the picture. The player also slows down for them.
    NavigableMap<Long, String> listed() {
        return important.size() <= LISTED_MAX ? important : story;
    }
}
