package dsim.scenarios.run;

import dsim.check.Property;
import dsim.scenarios.program.ProgramObservation;
import java.util.Optional;

/**
 * A fact about a node, for a {@link FailureStory}.
 *
 * @param topic equal for facts that can contradict each other, such as the decisions for one key
 * @param words the rest of a sentence that begins with the node
 */
record StoryFact(String topic, String words) {

    /** The fact in an observation; empty if a story leaves that observation out. */
    static Optional<StoryFact> in(Object observation) {
        if (observation instanceof Property.Event event) {
            return Optional.of(new StoryFact(event.topic(), event.narration()));
        } else if (observation instanceof ProgramObservation.Shows shows) {
            return Optional.of(new StoryFact("label", "shows '" + shows.text() + "'"));
        } else if (observation instanceof ProgramObservation.Raised raised) {
            return Optional.of(new StoryFact("end", "runs into an error at " + raised.place()));
        } else if (observation instanceof ProgramObservation.Exited exit) {
            return Optional.of(new StoryFact("end", "exits with status " + exit.status()));
        }
        return Optional.empty();
    }
}
