package dsim.scenarios.cli.grade;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.nodes.ProgramPaths;
import dsim.scenarios.program.DrawnNumbers;
import dsim.scenarios.program.Template;
import java.util.Map;
import java.util.Set;

/// The part of a graded scenario that its student may see. It has only the cells that fill a placeholder in the
/// student's own commands, and lacks the environment variables of the teacher's programs.
///
/// @param commands the command line of each group, before any cell has filled a placeholder
/// @param ownGroups the groups that run the student's programs
/// @param cells the student's cells in the class list
record StudentView(ImmutableMap<String, String> commands, Set<String> ownGroups, ImmutableMap<String, String> cells) {

    ScenarioDraft of(ScenarioDraft whole) {
        Map<String, String> ownCells = Maps.filterKeys(cells, this::isOwn);
        Map<String, String> ofTeacher = Maps.transformValues(
                Maps.filterKeys(commands, group -> !ownGroups.contains(group)),
                command -> DrawnNumbers.given(new Template(command).withoutVariables(), ownCells));
        return whole.edited(tree -> ProgramPaths.withCommandsAndCells(tree, ofTeacher, this::isOwn));
    }

    private boolean isOwn(String cell) {
        return ownGroups.stream().anyMatch(group -> DrawnNumbers.has(commands.getOrDefault(group, ""), cell));
    }
}
