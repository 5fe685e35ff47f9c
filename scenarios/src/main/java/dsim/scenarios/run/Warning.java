package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import java.util.List;

/// A limitation of a run's result.
///
/// @param text a sentence without a full stop
public record Warning(Kind kind, String text) {

    /// What a warning is about.
    public enum Kind {
        /// A check was not tested.
        UNTESTED,
        /// Work was left undone, such as a request or a measurement.
        UNDONE,
        OTHER
    }

    /// Warnings of the kind [Kind#OTHER].
    public static ImmutableList<Warning> others(List<String> texts) {
        return ImmutableList.copyOf(Lists.transform(texts, text -> new Warning(Kind.OTHER, text)));
    }

    /// Whether the answer of a run that has not passed makes this warning needless, because it begins with the reason.
    public boolean isSymptom() {
        return kind != Kind.OTHER;
    }
}
