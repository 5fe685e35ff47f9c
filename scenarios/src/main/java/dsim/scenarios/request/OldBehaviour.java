package dsim.scenarios.request;

import com.google.common.collect.ImmutableMap;
import dsim.algorithm.Revision;
import dsim.document.Command;
import dsim.document.WordList;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.replay.Consent;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.storage.Correction;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.TreeDifference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// The corrections that a changed run lacks, because it was made from a saved run that is older than they are.
///
/// @param corrections each correction in words, by the value of `--set` that switches it on
public record OldBehaviour(Request request, ImmutableMap<String, String> corrections) {

    private static final int NAMED_MAX = 2;

    /// Finds the old behaviour of a request's scenario; empty if there is none that the user has not just asked for.
    public static Optional<OldBehaviour> of(Request request, Scenario scenario) {
        if (!(request.source() instanceof SavedSource)) {
            return Optional.empty();
        }
        Map<String, String> corrections = new LinkedHashMap<>();
        Map<String, Tree.Mapping> groups = request.tree().mappingsIn("nodes");
        for (Group group : scenario.groups()) {
            Tree.Mapping written = Objects.requireNonNull(groups.get(group.name()));
            if (!group.runsPrograms()) {
                ConfigSchema.of(group.algorithm().config()).switches().forEach((key, number) -> {
                    if (written.text("params", key).equals(Optional.of("false"))) {
                        Revision revision = group.algorithm().revisions().get(number - Revision.FIRST - 1);
                        corrections.put(
                                "nodes." + group.name() + ".params." + key + "=true",
                                new Correction(group.algorithm().name(), revision).toString());
                    }
                });
            }
        }
        if (request.source() instanceof RecordSource record) {
            for (TreeDifference added : record.addedByMigration()) {
                String path = added.path();
                if (path.matches("nodes\\.[^.]+\\.params\\..+|network\\.tcp-timeout")
                        && !corrections.containsKey(path + "=true")) {
                    corrections.put(path + "=", "the default of " + path.substring(path.lastIndexOf('.') + 1));
                }
            }
        }
        corrections
                .keySet()
                .removeIf(setting -> request.newEdits().stream()
                        .anyMatch(edit -> Edit.set(setting).isWithin(edit.path())));
        return corrections.isEmpty()
                ? Optional.empty()
                : Optional.of(new OldBehaviour(request, ImmutableMap.copyOf(corrections)));
    }

    /// The request with all corrections.
    public Request corrected() {
        return request.with(corrections.keySet().stream().map(Edit::set).toList());
    }

    /// The command that runs the [#corrected] request.
    public Command command() {
        SavedSource saved = (SavedSource) request.source();
        return saved.workspace.call().with(corrected().command(new Consent(Consent.isNeededFor(saved.scenario()))));
    }

    /// Says what is old, and which options correct it.
    public List<String> sentences() {
        List<String> named = corrections.values().stream()
                .distinct()
                .map(each -> "(" + each + ")")
                .toList();
        return List.of(
                "This result has the old behaviour of the saved run, which dsim has corrected since "
                        + WordList.abridged(named, NAMED_MAX) + ".",
                corrections.keySet().stream()
                        .collect(Collectors.joining(" --set ", "For the corrected behaviour, add --set ", ".")));
    }
}
