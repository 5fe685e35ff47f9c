package dsim.scenarios.compile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.document.Command;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// What the command line has changed in a scenario. The scenario's question may name numbers that no longer apply, so
/// the changes take its place at the top of a report. Another seed is no change.
///
/// @param values the new values by their paths, such as `30%` for `network.loss`
public record Changes(ImmutableMap<String, String> values) {

    /// The keys of a scenario that describe it in words.
    public static final ImmutableList<String> PROSE = ImmutableList.of("question", "expected");

    /// The string that reports and records show for an edit that removes a value.
    public static final String REMOVED = "removed";

    /// The path under which `--until` appears, although it is no edit.
    private static final String END = "stop.at";

    /// The changes among the values that override a scenario file.
    public static Changes in(List<Fact> overrides) {
        ImmutableMap.Builder<String, String> values = ImmutableMap.builder();
        for (Fact override : overrides) {
            if (!override.key().equals("seed") && override.value() instanceof Value.Text given) {
                values.put(override.key(), given.text());
            }
        }
        return new Changes(values.buildKeepingLast());
    }

    public ImmutableList<Fact> asOverrides() {
        return values.entrySet().stream()
                .map(change -> Facts.fact(change.getKey(), change.getValue()))
                .collect(ImmutableList.toImmutableList());
    }

    /// Whether the text under a key of [#PROSE] was written for the scenario without these changes.
    public boolean outdates(String key) {
        return !values.isEmpty() && !values.containsKey(key);
    }

    /// The changed scenario without the question and the expectation that no longer apply.
    public ScenarioDraft withoutOutdatedProse(ScenarioDraft changed) {
        ScenarioDraft draft = changed;
        for (String key : PROSE) {
            draft = outdates(key) ? draft.with(key, "") : draft;
        }
        return draft;
    }

    /// The fact that heads a report in place of the question; empty if nothing was changed, or if there is a new
    /// question.
    public Optional<Fact> heading() {
        return outdates("question") ? Optional.of(new Fact("", "changed", toString())) : Optional.empty();
    }

    /// The [#heading()] with the options that the user has typed. It leaves out the edits that dsim has added.
    public Optional<Fact> heading(List<Edit> edits) {
        ImmutableList.Builder<String> words = ImmutableList.builder();
        edits.stream()
                .filter(edit -> edit.author() == Edit.Author.USER)
                .map(Edit::given)
                .distinct()
                .forEach(given -> words.addAll(given.shortened().words()));
        until(edits).ifPresent(end -> words.add("--until", end));
        Command typed = new Command(words.build());
        return heading()
                .map(fact -> typed.words().isEmpty() ? fact : new Fact(fact.key(), fact.label(), typed.toString()));
    }

    /// The value of `--until`, which is an end that none of the edits has set.
    public Optional<String> until(List<Edit> edits) {
        return Optional.ofNullable(values.get(END))
                .filter(end -> !end.equals(REMOVED))
                .filter(end -> edits.stream()
                        .noneMatch(
                                edit -> edit.path().equals(END) && edit.text().equals(end)));
    }

    @Override
    public String toString() {
        return values.entrySet().stream()
                .map(change -> change.getKey() + "=" + change.getValue())
                .collect(Collectors.joining(", "));
    }
}
