package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.scenarios.program.IgnoredSettings;
import java.util.List;
import java.util.Optional;

/// The likely reasons why the programs of a run have not passed, which no check reports.
///
/// @param earlyExit a sentence that all programs have exited at their start
/// @param allowedException a sentence on an exception that the scenario allows
/// @param ignored the settings of the programs that dsim has not simulated
public record ProgramHints(
        Optional<String> earlyExit, Optional<String> allowedException, ImmutableList<String> ignored) {

    /// The hints of a run that has passed, or that has no programs.
    public static final ProgramHints NONE = new ProgramHints(Optional.empty(), Optional.empty(), ImmutableList.of());

    /// Puts an early exit before an answer, and an allowed exception after it.
    public Answer around(Answer answer) {
        return Answer.in(List.of(
                earlyExit.map(exit -> Answer.of(exit).leadingWith(1)).orElseGet(Answer::of),
                answer,
                Answer.of(allowedException.orElse(""))));
    }

    /// The hints as sections of the whole report and of JSON.
    ImmutableList<Section> sections() {
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        earlyExit.ifPresent(exit -> sections.add(new Paragraphs("earlyExits", "", ImmutableList.of(exit))));
        allowedException.ifPresent(
                raised -> sections.add(new Paragraphs("allowedException", "", ImmutableList.of(raised))));
        return sections.addAll(IgnoredSettings.sections(ignored)).build();
    }
}
