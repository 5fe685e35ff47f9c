package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.algorithms.lab.Input;
import dsim.document.Answer;
import dsim.document.BoxDiagram;
import dsim.document.Chart;
import dsim.document.GraphDiagram;
import dsim.document.RingDiagram;
import dsim.document.Section;
import dsim.document.SpaceTime;
import dsim.document.Table;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Sorts the sections that the algorithms and the command have made by their places in the report of a run.
final class ReportSections {

    private final List<Section> opening = new ArrayList<>();
    private final List<Section> story;
    private final List<Section> topology = new ArrayList<>();
    private final List<Section> details = new ArrayList<>();
    private final boolean isPageOfFailure;

    ReportSections(RunResult result, List<Section> ofCommand, Optional<SpaceTime> player, List<Edit> edits) {
        boolean isExercise = isExercise(result.scenario(), edits);
        story = result.story().map(FailureStory::sections).orElse(ImmutableList.of());
        isPageOfFailure = player.isPresent() && !story.isEmpty();
        for (Section section : result.sections()) {
            if (section instanceof RingDiagram || section instanceof GraphDiagram) {
                topology.add(section);
            } else {
                details.add(section);
            }
        }
        details.addAll(ofCommand);
        if (player.isPresent() && story.isEmpty()) {
            moveMainResultsToPlayer(ImmutableList.copyOf(Iterables.concat(result.sections(), ofCommand)), isExercise);
        }
        player.ifPresent(diagram -> opening.add(isExercise ? opening.size() : 0, diagram));
    }

    /// Whether the user has typed the values of an exercise: an input that only this lab has, unlike `--nodes` or
    /// `--crash`.
    private static boolean isExercise(Scenario scenario, List<Edit> edits) {
        return Labs.withScenario(scenario.name()).or(() -> Labs.withExercise(scenario.name())).stream()
                .flatMap(lab -> lab.inputs().stream())
                .map(Input::option)
                .filter(option -> ShortOption.named(option).isEmpty())
                .anyMatch(option ->
                        edits.stream().anyMatch(edit -> edit.given().option().equals(option)));
    }

    /// The player of a page, and the main results. They stand below the player, unless they are the working of an
    /// exercise.
    List<Section> opening() {
        return opening;
    }

    /// The sections that explain a failure.
    List<Section> story() {
        return withoutAnswers(story);
    }

    /// The pictures of rings and graphs.
    List<Section> topology() {
        return topology;
    }

    /// The sections that have no other place.
    List<Section> details() {
        return withoutAnswers(details);
    }

    /// The page of a failure needs no timeline: it has the trail, and its diagram shows all faults and roles.
    boolean isPageOfFailure() {
        return isPageOfFailure;
    }

    private static List<Section> withoutAnswers(List<Section> sections) {
        return sections.stream().filter(each -> !(each instanceof Answer)).toList();
    }

    private void moveMainResultsToPlayer(List<Section> own, boolean isExercise) {
        List<Section> main = mainResults(own);
        if (isExercise) {
            Iterables.addAll(main, Iterables.filter(topology, RingDiagram.class));
            topology.removeAll(main);
        }
        opening.addAll(main);
        details.removeAll(main);
    }

    /// The sections that a page shows next to the player: a lab's boxes and arrows, the answer's tables, and the
    /// algorithms' chart if there is only one.
    private static List<Section> mainResults(List<Section> own) {
        List<Section> ownCharts = own.stream().filter(Chart.class::isInstance).toList();
        List<Section> main = Lists.newArrayList(Iterables.filter(own, BoxDiagram.class));
        main.addAll(tablesOfAnswer(own));
        if (ownCharts.size() == 1) {
            main.addAll(ownCharts);
        }
        return main;
    }

    /// The tables of the report that its short answer shows too, in full or in part.
    private static List<Section> tablesOfAnswer(List<Section> own) {
        List<Table> shown = ImmutableList.copyOf(Iterables.filter(Answer.in(own).evidence(), Table.class));
        return own.stream()
                .filter(section -> section instanceof Table table
                        && shown.stream()
                                .anyMatch(brief -> brief.columns().equals(table.columns())
                                        || brief.rows().equals(table.rows())))
                .toList();
    }
}
