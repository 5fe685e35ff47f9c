package dsim.scenarios.grade;

import com.google.common.collect.ImmutableSet;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.hunt.Variations;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Variation;
import dsim.sim.socket.ProgramException;
import java.util.Optional;
import java.util.Set;

/**
 * The work of one student.
 *
 * @param draft the scenario with the student's folder and values, without variations
 * @param teachers the groups that run the teacher's own programs
 * @param lack the files that are missing, if any
 */
public record Submission(
        String student, String folder, ScenarioDraft draft, ImmutableSet<String> teachers, Optional<Lack> lack) {

    /**
     * Files that a folder lacks.
     *
     * @param hasPrograms whether it has others, which may be meant
     */
    public record Lack(String text, boolean hasPrograms) {}

    /** The scenario in which the seed draws these variations of the student's programs. */
    public ScenarioDraft varied(Set<Variation> variations) {
        return Variations.drawn(draft, compiled(draft), variations, teachers);
    }

    static Scenario compiled(ScenarioDraft draft) {
        return draft.compile().orElseThrow(() -> new ProgramException("the folder has changed while it was graded"));
    }
}
