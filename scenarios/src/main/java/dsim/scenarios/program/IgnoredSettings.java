package dsim.scenarios.program;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Paragraphs;
import dsim.document.Section;
import java.util.List;

/** Names the settings of programs that dsim has not simulated, because they may be the reason why a run has not passed. */
public final class IgnoredSettings {

    private static final String KEY = "notSimulated";

    private IgnoredSettings() {}

    /** The sections for the result of a run; none if nothing was ignored. */
    public static ImmutableList<Section> sections(ImmutableList<String> settings) {
        return settings.isEmpty()
                ? ImmutableList.of()
                : ImmutableList.of(new Paragraphs(KEY, "Not simulated", settings));
    }

    /** The sentence that stands beside the verdict; an empty answer if the sections of the result list no setting. */
    public static Answer answer(List<Section> ofResult) {
        for (Section section : ofResult) {
            if (section instanceof Paragraphs settings && settings.key().equals(KEY)) {
                return Answer.of("dsim does not simulate " + String.join(" or ", settings.paragraphs())
                        + ", so the program may behave differently on a real machine.");
            }
        }
        return Answer.of();
    }
}
