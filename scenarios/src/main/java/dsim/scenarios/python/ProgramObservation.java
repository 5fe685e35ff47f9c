package dsim.scenarios.python;

import com.google.common.collect.ImmutableList;
import dsim.actor.Observation;

/** What is observed of programs. Places are written {@code bully.py:12}. */
public sealed interface ProgramObservation extends Observation {

    /** A line on standard output or standard error. */
    record Printed(String line) implements ProgramObservation {
        @Override
        public String toString() {
            return '"' + line + '"';
        }
    }

    /** A line written to a text file. */
    record Logged(String file, String line) implements ProgramObservation {
        @Override
        public String toString() {
            return file + ": \"" + line + '"';
        }
    }

    /**
     * An exception that the program has not caught.
     *
     * @param stack the program's lines on the stack, the innermost last
     */
    record Raised(String exception, String place, ImmutableList<String> stack) implements ProgramObservation {
        @Override
        public String toString() {
            return exception + " at " + place;
        }
    }

    record Exited(int status) implements ProgramObservation {
        @Override
        public String toString() {
            return "exit " + status;
        }
    }

    /** Where the threads wait when the run ends. */
    record Waiting(ImmutableList<String> places) implements ProgramObservation {
        @Override
        public String toString() {
            return "waits at " + String.join(", ", places);
        }
    }

    /** See {@link WatchRule#id}. */
    record HasId(String id) implements ProgramObservation {
        @Override
        public String toString() {
            return "id: " + id;
        }
    }

    /** See {@link WatchRule#leader}. */
    record KnowsLeader(String leader) implements ProgramObservation {
        @Override
        public String toString() {
            return "leader: " + leader;
        }
    }
}
