package dsim.scenarios.run;

import dsim.check.Property;
import dsim.scenarios.program.ProgramObservation;
import java.util.List;
import java.util.Optional;

/**
 * A fact about a node, for a {@link FailureStory}.
 *
 * @param topic equal for facts that can contradict each other, such as the decisions for one key
 * @param words the rest of a sentence that begins with the node
 */
record StoryFact(List<String> topic, String words) {

    /** The fact in an observation; empty if a story leaves that observation out. */
    static Optional<StoryFact> in(Object observation) {
        if (observation instanceof Property.Event event) {
            return Optional.of(of(event));
        } else if (observation instanceof ProgramObservation.Shows shows) {
            return Optional.of(about("label", "", "shows '" + shows.text() + "'"));
        } else if (observation instanceof ProgramObservation.Raised raised) {
            return Optional.of(about("end", "", "runs into an error at " + raised.place()));
        } else if (observation instanceof ProgramObservation.Exited exit) {
            return Optional.of(about("end", "", "exits with status " + exit.status()));
        }
        return Optional.empty();
    }

    private static StoryFact of(Property.Event event) {
        if (event instanceof Property.DecidedBy by) {
            return of(by.decision()).inThread(by.thread());
        } else if (event instanceof Property.DeliveredBy by) {
            return of(by.delivery()).inThread(by.thread());
        } else if (event instanceof Property.Decided decided) {
            return about("decision", decided.key(), "decides " + decided.value() + forKey(decided.key()));
        } else if (event instanceof Property.Delivered delivered) {
            return about("delivery", "", "delivers " + delivered.message());
        } else if (event instanceof Property.Acquired acquired) {
            return about("lock", acquired.lock(), "acquires " + acquired.lock()).inThread(acquired.holder());
        } else if (event instanceof Property.Released released) {
            return about("lock", released.lock(), "releases " + released.lock()).inThread(released.holder());
        } else if (event instanceof Property.HasState state) {
            return about("state", state.key(), "has the state " + state.value() + forKey(state.key()));
        } else if (event instanceof Property.Issued issued) {
            return about("value", issued.value(), "issues " + issued.value());
        } else if (event instanceof Property.Elected elected) {
            return about("term", elected.term(), "claims term " + elected.term());
        }
        throw new AssertionError("unhandled: " + event);
    }

    private static StoryFact about(String kind, String key, String words) {
        return new StoryFact(List.of(kind, key), words);
    }

    private static String forKey(String key) {
        return key.isEmpty() ? "" : " for " + key;
    }

    private StoryFact inThread(String thread) {
        return thread.isEmpty() ? this : new StoryFact(topic, words + " in thread " + thread);
    }
}
