package dsim.scenarios.program;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Paragraphs;
import dsim.document.Section;
import java.util.List;

/// Names the settings of programs that dsim has not simulated, because they may be the reason why a run has not passed.
public final class IgnoredSettings {

    private static final String KEY = "notSimulated";

    private IgnoredSettings() {}

    /// The sections that list the settings in a result or report; none if nothing was ignored.
    public static ImmutableList<Section> sections(ImmutableList<String> settings) {
        return settings.isEmpty()
                ? ImmutableList.of()
                : ImmutableList.of(new Paragraphs(KEY, "Not simulated", settings));
    }

    /// The sentence that stands beside the verdict; an empty answer if there are no settings.
    public static Answer answer(List<String> settings) {
        return settings.isEmpty()
                ? Answer.of()
                : Answer.of(clause(settings) + ", so the program may behave differently on a real machine.");
    }

    /// Names at least one setting, in a form that is short enough for a table.
    public static String clause(List<String> settings) {
        return "dsim does not simulate " + String.join(" or ", settings);
    }
}
