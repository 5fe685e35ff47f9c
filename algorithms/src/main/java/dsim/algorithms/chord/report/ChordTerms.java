package dsim.algorithms.chord.report;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.chord.protocol.ChordConfig;
import dsim.algorithms.chord.protocol.ChordObservation.Answered;

/// Knows which identifiers, keys and values of a ring the user has given.
record ChordTerms(ChordConfig config) {
    /// Whether the identifiers of a whole ring are given. Like an exercise, the answer then calls a member by its
    /// identifier.
    boolean hasGivenIds() {
        return config.placement().ids().filter(ids -> ids.size() > 1).isPresent();
    }

    MemberNames names() {
        return hasGivenIds() ? MemberNames.BY_ID : MemberNames.BY_ADDRESS;
    }

    /// Whether the user has given both the identifiers and the keys, so that the other requests are only samples.
    boolean isExercise() {
        return !keys().isEmpty();
    }

    /// The keys of the exercise, in the user's order.
    ImmutableList<String> keys() {
        if (config.placement().ids().isEmpty()) {
            return ImmutableList.of();
        }
        return config.givenKeys().orElse(ImmutableList.of());
    }

    /// Whether a request is one of the exercise's lookups.
    boolean isAsked(Answered request) {
        return (request.request().equals("get") || request.request().equals("lookup"))
                && keys().contains(request.key());
    }

    /// Whether the stored values are only samples beside an exercise.
    boolean hidesValues() {
        return isExercise() && config.givenValues().isEmpty();
    }
}
