package dsim.scenarios.request.editing;

import com.google.common.collect.Lists;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.request.NodeNumbers;
import dsim.scenarios.request.Request;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.TreePath;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// Combines the values of `--set` with the lists `--ids`, `--clock` and `--key`. A value applies before the lists, so
/// that their nodes inherit it. If the lists leave no trace of the value, it applies after them. So does a value for a
/// node that only a list creates.
///
/// @param request the request with the values of `--set`
/// @param lists adds the edits of the lists to a request
record SetOrder(Request request, UnaryOperator<Request> lists) {

    /// The request with the edits of the lists.
    Request combined() {
        List<Edit.Given> options = lists.apply(request).edits().stream()
                .filter(edit -> !request.edits().contains(edit))
                .map(Edit::given)
                .distinct()
                .toList();
        if (options.isEmpty()) {
            return request;
        }
        // Like any new option, a new list may replace a saved value.
        boolean hasNewList = !options.stream().allMatch(request.source().options()::repeats);
        List<Edit> before = new ArrayList<>(request.edits());
        for (Edit edit : (hasNewList ? request.newEdits() : request.edits()).reversed()) {
            Request with = request.silent().keeping(before::contains);
            if (edit.author() != Edit.Author.USER || !(namesListedNode(edit, with) || isLost(edit, with))) {
                continue;
            }
            if (changes(edit, listed(with))) {
                // Later edits of the same list follow, because they may shift its entries.
                String entry = edit.path().replaceFirst("\\[.*", "") + "[";
                before.subList(before.indexOf(edit), before.size())
                        .removeIf(later -> later.equals(edit) || later.path().startsWith(entry));
            } else {
                request.reader().warnOfReplaced(edit, options.getFirst());
            }
        }
        List<Edit> after = new ArrayList<>(request.edits());
        after.removeAll(before);
        return listed(after.isEmpty() ? request : request.keeping(before::contains))
                .with(after);
    }

    /// Whether an edit changes a node that only a list creates. Before the lists, `nodes.p5.start` would mean a member
    /// of the group p, and `nodes.p5=` would remove nothing.
    private boolean namesListedNode(Edit edit, Request with) {
        Request without = with.keeping(each -> !each.equals(edit));
        try {
            Request listed = listed(without);
            return !isInNode(edit, without) && isInNode(edit, listed) && changes(edit, listed);
        } catch (UsageException _) {
            return false; // a list needs this edit
        }
    }

    private static boolean isInNode(Edit edit, Request request) {
        return request.tree().mappingsIn("nodes").keySet().stream().anyMatch(node -> edit.isWithin("nodes." + node));
    }

    /// Whether the lists give the same scenario with and without an edit, and that scenario lacks the edit's value.
    private boolean isLost(Edit edit, Request with) {
        Edit other = Edit.set(edit.path() + "={other: value}");
        Request without = with.keeping(each -> !each.equals(edit));
        if (areSame(with, without)) { // the scenario may have this value anyway, so another value must show the effect
            without = replacing(with, edit, other);
        }
        try {
            Request listed = listed(with);
            if (areSame(with, without)) { // a later edit replaces this edit, or only the lists create its place
                return !changes(other, with) && changes(other, listed);
            }
            boolean hasValue = changes(other, listed) && !changes(edit, listed);
            return !hasValue && areSame(listed, listed(without));
        } catch (UsageException _) {
            return false; // a list needs this edit
        }
    }

    private static boolean changes(Edit edit, Request request) {
        return request.isChangedBy(edit);
    }

    private static boolean areSame(Request one, Request other) {
        return FlowText.of(one.tree()).equals(FlowText.of(other.tree()));
    }

    /// Adds the lists. `--ids` gives each request to the first process, unless a `--set` names a node.
    private Request listed(Request typed) {
        Request listed = lists.apply(typed);
        List<Edit> nodes = typedNodes(typed);
        for (Edit edit : listed.edits()) {
            if (!nodes.isEmpty()
                    && edit.path().equals("workload")
                    && edit.given().option().equals("--" + NodeNumbers.IDS)) {
                Tree workload = listed.with(nodes).tree().value("workload").orElseThrow();
                Edit keeping = new Edit(edit.author(), edit.given(), "workload=" + FlowText.of(workload));
                Request kept = replacing(listed, edit, keeping);
                if (kept.read().problems().stream().noneMatch(keeping::hides)) {
                    return kept;
                }
                typed.reader()
                        .warn(edit.given()
                                + " lacks a node that your --set names, so its first process gets all requests");
            }
        }
        return listed;
    }

    /// The nodes of the requests, as far as `--set` has given them.
    private static List<Edit> typedNodes(Request typed) {
        List<Edit> nodes = new ArrayList<>();
        typed.tree().mappingsIn("workload").forEach((index, entry) -> {
            for (String key : List.of("node", "else")) {
                String path = "workload[" + index + "]." + key;
                if (typed.edits().stream().anyMatch(edit -> TreePath.contains(edit.path(), path))) {
                    entry.value(key).ifPresent(value -> nodes.add(Edit.set(path + "=" + FlowText.of(value))));
                }
            }
        });
        return nodes;
    }

    private static Request replacing(Request request, Edit old, Edit replacement) {
        return request.keeping(_ -> false)
                .with(Lists.transform(request.edits(), edit -> edit.equals(old) ? replacement : edit));
    }
}
