package dsim.scenarios.cli.grade;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.nodes.ProgramPaths;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.DrawnNumbers;
import dsim.scenarios.program.TypedLine;
import dsim.scenarios.yaml.Tree;
import dsim.trace.Payload;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// The part of a graded scenario that its student may see. It has only the cells that fill a placeholder in the
/// student's own commands, and only the file names of the teacher's programs.
///
/// @param commands the command line of each group, before any cell has filled a placeholder
/// @param ownGroups the groups that run the student's programs
record StudentView(ImmutableMap<String, String> commands, Set<String> ownGroups) {

    ScenarioDraft of(ScenarioDraft whole) {
        return withoutInputOfTeacher(whole).edited(tree -> ProgramPaths.withOnlyCells(tree, this::isOwn));
    }

    /// The scenario without what the teacher's programs get on their command lines and keyboards.
    ScenarioDraft withoutInputOfTeacher(ScenarioDraft whole) {
        ImmutableList<Tree> actions = whole.list("workload");
        List<Tree> open = whole.compile().stream()
                .flatMap(scenario -> IntStream.range(0, actions.size())
                        .filter(i -> !isPrivate(scenario.workload().get(i), scenario))
                        .mapToObj(actions::get))
                .toList();
        return whole.withList("workload", open).edited(tree -> ProgramPaths.withOnlyFileNames(tree, teachers()));
    }

    /// The same run, whose events do not show the lines that are typed into the teacher's programs.
    Scenario withHiddenLines(Scenario whole) {
        return whole.withWorkload(whole.workload().stream()
                .map(action -> isPrivate(action, whole) && action.message() instanceof Payload line
                        ? new PlannedAction(action.at(), TypedLine.hidden(line), action.nodes(), action.generator())
                        : action)
                .collect(ImmutableList.toImmutableList()));
    }

    private Set<String> teachers() {
        return Sets.difference(commands.keySet(), ownGroups);
    }

    private boolean isPrivate(PlannedAction action, Scenario scenario) {
        return scenario.nodes(group -> teachers().contains(group.name())).anyMatch(action.nodes()::contains);
    }

    private boolean isOwn(String cell) {
        return ownGroups.stream().anyMatch(group -> DrawnNumbers.has(commands.getOrDefault(group, ""), cell));
    }
}
