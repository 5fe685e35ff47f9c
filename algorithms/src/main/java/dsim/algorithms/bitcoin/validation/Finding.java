package dsim.algorithms.bitcoin.validation;

import com.google.common.collect.ImmutableList;
import java.util.Locale;

/// The result of checking a rule.
///
/// @param evidence what was checked, or why it could not be
/// @param reasons the violations
public record Finding(Rule rule, Result result, String evidence, ImmutableList<Reason> reasons) {

    public enum Result {
        PASSED,

        /// The block satisfies the rule as far as it could be checked.
        PASSED_IN_PART,

        FAILED,

        /// The rule does not concern the block.
        NOT_APPLICABLE,

        /// Required data are unknown.
        NOT_CHECKED;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /// Passed if the rule is kept; otherwise failed for one reason.
    static Finding of(Rule rule, boolean isKept, String rejectName, String violation, String evidence) {
        return isKept ? of(rule, Result.PASSED, evidence) : failed(rule, rejectName, violation);
    }

    static Finding failed(Rule rule, String rejectName, String evidence) {
        return new Finding(rule, Result.FAILED, evidence, ImmutableList.of(new Reason(rejectName, evidence)));
    }

    static Finding of(Rule rule, Result result, String sentence) {
        return new Finding(rule, result, sentence, ImmutableList.of());
    }

    /// Failed if there are reasons; otherwise the given result.
    static Finding of(Rule rule, ImmutableList<Reason> reasons, Result otherwise, String sentence) {
        return reasons.isEmpty()
                ? of(rule, otherwise, sentence)
                : new Finding(rule, Result.FAILED, reasons.getFirst().evidence(), reasons);
    }
}
