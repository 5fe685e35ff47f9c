package dsim.scenarios.grade;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import dsim.document.Status;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.Untested;
import dsim.scenarios.compile.expect.ExpectationText;
import dsim.scenarios.hunt.shrink.Variations;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.Duty;
import dsim.scenarios.program.Variation;
import dsim.scenarios.run.seeds.PlannedFaultsOnly;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Tree;
import dsim.sim.socket.ProgramException;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.Set;

/// The work of one student.
///
/// @param draft the scenario with the student's folder and values, without variations
/// @param groups the groups that run the student's programs
/// @param teachers the groups that run the teacher's own programs
/// @param checksWithPoints by their position in the scenario
/// @param checkers the files of the checkers, by their position in the scenario
/// @param cells the student's other cells in the class list
/// @param lack the files that are missing, if any
/// @param plan what each seed also runs without random faults
public record Submission(
        String student,
        String folder,
        ScenarioDraft draft,
        ImmutableSet<String> groups,
        ImmutableSet<String> teachers,
        ImmutableMap<Integer, Duty> checksWithPoints,
        ImmutableMap<Integer, String> checkers,
        ImmutableMap<String, String> cells,
        Optional<Lack> lack,
        PlannedFaultsOnly plan,
        Untested untested) {

    /// Files that a folder lacks.
    ///
    /// @param kind whether there is no folder, no program, or other programs that may be meant
    public record Lack(String text, Mark.Kind kind) {}

    /// The work of a student, with the scenario as it was read for that folder.
    public static Submission of(
            String student,
            String folder,
            ParseResult reading,
            Set<String> groups,
            ImmutableMap<String, String> cells,
            Optional<Lack> lack) {
        Scenario scenario = reading.orThrow();
        ScenarioDraft draft = reading.draft().orElseThrow();
        ImmutableSet<String> teachers = scenario.groups().stream()
                .filter(Group::runsPrograms)
                .map(Group::name)
                .filter(group -> !groups.contains(group))
                .collect(ImmutableSet.toImmutableSet());
        return new Submission(
                student,
                folder,
                draft,
                ImmutableSet.copyOf(groups),
                teachers,
                checksWithPoints(draft, scenario),
                checkers(scenario),
                cells,
                lack,
                PlannedFaultsOnly.of(reading),
                PlannedFaultsOnly.untestedIn(reading));
    }

    /// A student of the class list who has the same scenario as this one, but no folder.
    public Submission withoutFolder(String absent, ImmutableMap<String, String> ownCells) {
        Lack none = new Lack("the class list names this student, but no folder has that name", Mark.Kind.NO_FOLDER);
        return new Submission(
                absent,
                "",
                draft,
                groups,
                teachers,
                checksWithPoints,
                checkers,
                ownCells,
                Optional.of(none),
                plan,
                untested);
    }

    public boolean hasFolder() {
        return !folder.isEmpty();
    }

    /// A duty of the class as this student has it. It is empty if the class list gives this student other checks.
    Optional<Duty> own(Duty ofClass) {
        Duty.Id id = ofClass.id();
        if (id.checker().isEmpty()) {
            return Optional.ofNullable(checksWithPoints.get(id.check()));
        }
        return id.checker().equals(checkers.get(id.check())) ? Optional.of(ofClass) : Optional.empty();
    }

    private static ImmutableMap<Integer, String> checkers(Scenario scenario) {
        ImmutableMap.Builder<Integer, String> files = ImmutableMap.builder();
        for (int i = 0; i < scenario.claims().size(); i++) {
            int position = i;
            Checker.of(scenario.claims().get(i)).ifPresent(checker -> files.put(position, checker.file()));
        }
        return files.buildOrThrow();
    }

    private static ImmutableMap<Integer, Duty> checksWithPoints(ScenarioDraft draft, Scenario scenario) {
        ImmutableMap.Builder<Integer, Duty> checks = ImmutableMap.builder();
        Multiset<String> seen = HashMultiset.create();
        ImmutableList<Tree> written = draft.list("expect");
        for (int i = 0; i < written.size(); i++) {
            if (written.get(i) instanceof Tree.Mapping entry
                    && entry.value("points").orElse(null) instanceof Tree.Leaf leaf
                    && !leaf.isNothing()) {
                String check = ExpectationText.of(scenario.claims().get(i));
                int earlier = seen.add(check, 1);
                String name = earlier == 0 ? check : check + " #" + (earlier + 1);
                BigDecimal points = BigDecimal.valueOf(ValueTypes.NUMBER.parse(leaf.text()));
                checks.put(
                        i,
                        new Duty(
                                Duty.Id.ofCheck(i),
                                name,
                                points,
                                Status.VACUOUS,
                                "",
                                Optional.empty(),
                                ImmutableList.of()));
            }
        }
        return checks.buildOrThrow();
    }

    /// The scenario in which the seed draws these variations of the student's programs.
    public ScenarioDraft varied(Set<Variation> variations) {
        return Variations.drawn(draft, compiled(draft), variations, teachers);
    }

    static Scenario compiled(ScenarioDraft draft) {
        return draft.compile().orElseThrow(() -> new ProgramException("the folder has changed while it was graded"));
    }
}
