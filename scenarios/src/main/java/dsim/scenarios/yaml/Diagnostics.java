package dsim.scenarios.yaml;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Collects the errors and warnings about a scenario, without duplicates.
public final class Diagnostics {

    private final List<Source> origins = new ArrayList<>();
    private final Set<Diagnostic> problems = new LinkedHashSet<>();
    private final Set<Diagnostic> mistakes = new LinkedHashSet<>();
    private final Set<Diagnostic> warnings = new LinkedHashSet<>();

    /// Sources are reported in the order in which they are added here.
    public void open(Source origin) {
        origins.add(origin);
    }

    /// Reports a mistake once, even if the keys that share it through a YAML alias suggest different corrections.
    public void problem(SourceRange place, String sentence) {
        String withoutSuggestion = sentence.replaceFirst(" Did you mean .*", "");
        if (mistakes.add(new Diagnostic(place, withoutSuggestion))) {
            problems.add(new Diagnostic(place, ended(sentence)));
        }
    }

    /// Reports values of a mapping that do not fit together.
    public void conflict(SourceRange mapping, String sentence) {
        problems.add(new Diagnostic(mapping, ended(sentence), true));
    }

    public void warning(SourceRange place, String sentence) {
        warnings.add(new Diagnostic(place, ended(sentence)));
    }

    public boolean isClean() {
        return problems.isEmpty();
    }

    /// The problems, in the order of their places in the files.
    public ImmutableList<Diagnostic> problems() {
        return inOrder(problems);
    }

    /// The warnings, in the order of their places in the files.
    public ImmutableList<Diagnostic> warnings() {
        return inOrder(warnings);
    }

    private ImmutableList<Diagnostic> inOrder(Set<Diagnostic> found) {
        return ImmutableList.sortedCopyOf(
                Comparator.<Diagnostic>comparingInt(
                                problem -> origins.indexOf(problem.place().origin()))
                        .thenComparingInt(problem -> problem.place().line())
                        .thenComparingInt(problem -> problem.place().column()),
                found);
    }

    private static String ended(String sentence) {
        return sentence.endsWith("?") || sentence.endsWith(")") || sentence.endsWith(".") ? sentence : sentence + ".";
    }
}
