package dsim.scenarios.run.trail;

import dsim.check.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Recognizes the traffic of a store that concerns only other keys than the key whose history is wrong.
final class OtherKeys {

    private final StepsToFailure steps;
    private final MessageText texts;
    private final Set<String> quoted = new HashSet<>();
    private final Set<String> others = new HashSet<>();

    OtherKeys(StepsToFailure steps, Complaint complaint, MessageText texts, List<String> values) {
        this.steps = steps;
        this.texts = texts;
        complaint
                .operations
                .values()
                .forEach(operation ->
                        quoted.add(Operation.keyOf(operation.begin().subject())));
        if (!quoted.isEmpty()) {
            quoted.addAll(values);
            // A number in a message may just as well be a term or an index.
            steps.all.stream()
                    .map(step -> Operation.keyOf(step.subject()))
                    .filter(key -> !Words.isNumber(key))
                    .forEach(others::add);
        }
    }

    /// Whether a step names only other keys. An answer that names no key concerns the key of its request.
    boolean include(Step step) {
        if (others.isEmpty() || names(step, quoted)) {
            return false;
        }
        return names(step, others)
                || steps.request(step)
                        .filter(request -> names(request, others) && !names(request, quoted))
                        .isPresent();
    }

    private boolean names(Step step, Set<String> words) {
        return step.isMessage() && Words.of(texts.of(step)).stream().anyMatch(words::contains);
    }
}
