package dsim.scenarios.request;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.workspace.UsageException;
import java.util.Collections;
import java.util.List;

/// The values of a scenario that a short option, or the option of a parameter, sets.
///
/// @param paths a parameter has a path in each group; a sweep names it by the first path
/// @param values only a sweep has several values
public record Setting(Edit.Given given, ImmutableList<String> paths, ImmutableList<String> values) {

    public static Setting of(Edit.Given given, String path, String value) {
        return new Setting(given, ImmutableList.of(path), ImmutableList.of(value));
    }

    String path() {
        return paths.getFirst();
    }

    public boolean overlaps(Setting other) {
        return !Collections.disjoint(paths, other.paths);
    }

    public boolean isVaried() {
        return values.size() > 1;
    }

    boolean isShort() {
        return ShortOption.named(given.option()).isPresent();
    }

    /// The edits for one of the values.
    public List<Edit> edits(String value) {
        return paths.stream()
                .map(path -> new Edit(Edit.Author.USER, given, path + "=" + value))
                .toList();
    }

    /// The edits that all runs of the command get.
    public static List<Edit> fixed(List<Setting> settings) {
        return settings.stream()
                .filter(each -> !each.isVaried())
                .flatMap(each -> each.edits(each.values.getFirst()).stream())
                .toList();
    }

    UsageException contradiction(Object other) {
        return new UsageException(given + " contradicts " + other + ": both set " + path() + ", so leave one out");
    }
}
