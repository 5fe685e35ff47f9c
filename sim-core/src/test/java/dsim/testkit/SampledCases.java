package dsim.testkit;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Selects the cases of a {@link Sampled} test. The sample has the same share as the seeds of a {@link SeededTest}. */
final class SampledCases implements ExecutionCondition {

    /** JUnit reveals the number of a case only at the end of the case's id. */
    private static final Pattern CASE_NUMBER = Pattern.compile("#(\\d+)]$");

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return runs(context.getUniqueId(), Integer.getInteger("seeds.percent", 100))
                ? ConditionEvaluationResult.enabled("in the sample")
                : ConditionEvaluationResult.disabled("this case runs with -Pproofs");
    }

    static boolean runs(String id, int percent) {
        Matcher number = CASE_NUMBER.matcher(id);
        if (!number.find()) {
            return true; // the method that contains the cases
        }
        int casesBefore = Integer.parseInt(number.group(1)) - 1;
        return casesBefore * percent % 100 < percent;
    }
}
