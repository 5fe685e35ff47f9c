package dsim.scenarios.grade;

import dsim.scenarios.compile.ScenarioDraft;
import java.util.Optional;

/**
 * The work of one student.
 *
 * @param draft the scenario with the student's folder
 * @param lack the files that are missing, if any
 */
public record Submission(String student, String folder, ScenarioDraft draft, Optional<String> lack) {}
