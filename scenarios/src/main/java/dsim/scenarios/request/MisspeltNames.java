package dsim.scenarios.request;

import dsim.scenarios.compile.Edit;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.Diagnostic;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Refuses the misspelt names in `--set` and `--vary` that leave a valid scenario, so that the compiler cannot see
/// them. The edits of a saved run are not checked again.
public final class MisspeltNames {

    private static final String ELSE = "else";

    private MisspeltNames() {}

    /// Throws a `UsageException` if a valid request removes an unknown key, or names an unknown node.
    static void refuse(Request request) {
        for (Edit edit : request.newEdits()) {
            if (edit.author() == Edit.Author.USER && edit.given().namesPath()) {
                Optional<Diagnostic> problem =
                        edit.text().isBlank() ? unknownKey(request, edit) : unknownNode(request, edit);
                if (problem.isPresent()) {
                    throw new UsageException(edit.given() + ": " + problem.get().sentence());
                }
            }
        }
    }

    /// Whether a problem is an unknown key, as opposed to an invalid or missing value.
    public static boolean isAboutUnknownName(Diagnostic problem) {
        return problem.sentence().startsWith("unknown ");
    }

    /// A removal may name any key that could be set, even if the scenario does not have that key.
    private static Optional<Diagnostic> unknownKey(Request request, Edit removal) {
        List<Edit> earlier = request.edits().subList(0, request.edits().indexOf(removal));
        Request before = request.keeping(earlier::contains);
        if (!before.isChangedBy(removal)) {
            boolean isGroup = removal.path().matches("nodes\\.[^.]+");
            Edit trial = Edit.ofDsim(removal.path() + (isGroup ? ".start" : "") + "=[]");
            return before.with(trial).read().problems().stream()
                    .filter(problem -> trial.contains(problem.place()))
                    .filter(problem -> isGroup || isAboutUnknownName(problem))
                    .findFirst();
        }
        return Optional.empty();
    }

    /// The key `else` replaces a node that a smaller count has removed. It must not hide a name that the user has typed
    /// in the place of that node.
    private static Optional<Diagnostic> unknownNode(Request request, Edit edit) {
        List<Edit> removals = Stream.of("faults", "workload")
                .filter(edit::isWithin)
                .flatMap(list -> request.tree().mappingsIn(list).entrySet().stream()
                        .filter(entry -> hasEarlierElse(entry.getValue(), edit))
                        .map(entry -> Edit.ofDsim(list + "[" + entry.getKey() + "]." + ELSE + "=")))
                .toList();
        return removals.isEmpty()
                ? Optional.empty()
                : request.with(removals).read().problems().stream()
                        // An option such as --ids may have copied the name.
                        .filter(problem -> edit.contains(problem.place())
                                || problem.sentence().contains("'" + edit.text() + "'"))
                        .findFirst();
    }

    private static boolean hasEarlierElse(Tree.Mapping entry, Edit edit) {
        return entry.value(ELSE).filter(other -> !edit.contains(other.place())).isPresent();
    }
}
