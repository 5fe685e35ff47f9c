package dsim.scenarios.grade;

import com.google.common.collect.ImmutableSet;
import dsim.scenarios.program.Variation;
import dsim.scenarios.program.process.ShortageWatch;
import dsim.scenarios.run.seeds.PinnedFiles;
import dsim.scenarios.run.seeds.WorkerPool;
import dsim.sim.socket.ProgramException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/// Marks a class, so that no mark depends on the machine, on another student, or on a file that has changed since.
///
/// Students are marked in parallel first. Those whose runs were disturbed, or whose files have changed meanwhile, are
/// then marked again, one at a time.
///
/// @param variations the variations that the seeds draw
/// @param isInterrupted whether the user has stopped the command
public record ClassGrading(Grading grading, ImmutableSet<Variation> variations, BooleanSupplier isInterrupted) {

    /// A mark, with the files that the student had before its first run.
    private record Attempt(Mark mark, PinnedFiles files) {

        boolean isOutdated() {
            return mark.submission().draft().compile().flatMap(files::changeIn).isPresent();
        }
    }

    /// The marks in the order of the students. After an interruption, some are missing.
    ///
    /// @param readAgain reads the folder of a student again, since a missing file may have arrived
    /// @param onMarked called once for each student, from the calling thread
    public List<Mark> marks(
            List<Submission> students, UnaryOperator<Submission> readAgain, int jobs, Runnable onMarked) {
        List<Attempt> attempts = WorkerPool.inOrder(jobs, students, isInterrupted, this::attempt, onMarked);
        List<Mark> marks = new ArrayList<>();
        for (Attempt first : attempts) {
            Submission before = first.mark.submission();
            Submission now = before.lack().isPresent() ? readAgain.apply(before) : before;
            if (now.lack().equals(before.lack()) && !first.mark.isDisturbed() && !first.isOutdated()) {
                marks.add(first.mark);
            } else if (!isInterrupted.getAsBoolean()) {
                attempt(now).ifPresent(second -> marks.add(second.mark));
            }
        }
        return marks;
    }

    private Optional<Attempt> attempt(Submission student) {
        PinnedFiles files = pinned(student);
        return grading.mark(student, variations)
                .filter(mark -> mark.obstacle().isEmpty() || !isInterrupted.getAsBoolean()) // Ctrl-C may kill programs
                .map(mark -> new Attempt(mark, files));
    }

    private static PinnedFiles pinned(Submission student) {
        try {
            return student.lack().isPresent() ? PinnedFiles.NONE : PinnedFiles.of(Submission.compiled(student.draft()));
        } catch (ProgramException _) {
            return PinnedFiles.NONE; // the student's row names the cause
        }
    }

    /// The disturbance that has cut the grading short; empty if the marks are complete.
    ///
    /// A student who is disturbed even alone may just be greedy. But the machine is to blame if it fails several
    /// students who are the majority, if its disk is full without any run, or if it cannot repeat a run that it has
    /// completed before.
    ///
    /// @param marks the marks of the reference solution and of the students
    public Optional<ProgramException> cutShortBy(List<Mark> marks) {
        List<Mark> started = marks.stream()
                .filter(mark -> mark.submission().lack().isEmpty())
                .toList();
        List<Mark> disturbed = started.stream().filter(Mark::isDisturbed).toList();
        if (disturbed.isEmpty()) {
            return Optional.empty();
        }
        boolean isMachineSound = (disturbed.size() == 1 || 2 * disturbed.size() <= started.size())
                && ShortageWatch.hasRoomForRun()
                && started.stream()
                        .filter(mark -> !mark.runs().isEmpty())
                        .min(Comparator.comparing(Mark::result))
                        .map(grading::canRepeat)
                        .orElse(true);
        return isMachineSound ? Optional.empty() : disturbed.getFirst().obstacle();
    }
}
