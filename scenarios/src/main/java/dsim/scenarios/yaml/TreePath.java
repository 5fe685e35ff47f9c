package dsim.scenarios.yaml;

import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The path of a value in a scenario, such as `nodes.p.count` or `faults[0].at`, also written `faults.0.at`.
public final class TreePath {

    private static final String KEY = "[^.\\[\\]=\\s]+";
    private static final String INDEX = "\\[([0-9]{1,6})]";
    private static final Pattern PATH =
            Pattern.compile(KEY + "(?:" + INDEX + ")*(?:\\." + KEY + "(?:" + INDEX + ")*)*");
    private static final int LENGTH = 200;
    private static final Pattern STEP = Pattern.compile(INDEX + "|" + KEY);

    /// One step of a path.
    ///
    /// @param key the key in a mapping, or the index in brackets
    /// @param index the index in a list, or -1
    /// @param place the position of the step in the source
    private record Step(String key, int index, SourceRange place) {}

    private final ImmutableList<Step> steps;

    private TreePath(ImmutableList<Step> steps) {
        this.steps = steps;
    }

    /// Parses a path.
    ///
    /// @param place the position of its first character
    /// @return empty if the text is no path
    public static Optional<TreePath> parse(String text, SourceRange place) {
        if (text.length() > LENGTH || !PATH.matcher(text).matches()) {
            return Optional.empty();
        }
        ImmutableList.Builder<Step> steps = ImmutableList.builder();
        Matcher step = STEP.matcher(text);
        while (step.find()) {
            int index = step.group(1) == null ? -1 : Integer.parseInt(step.group(1));
            steps.add(new Step(step.group(), index, part(place, text, step.start(), step.end())));
        }
        return Optional.of(new TreePath(steps.build()));
    }

    /// A path of keys, whose errors all point at one place.
    public static TreePath of(List<String> keys, SourceRange place) {
        return new TreePath(
                keys.stream().map(key -> new Step(key, -1, place)).collect(ImmutableList.toImmutableList()));
    }

    private static SourceRange part(SourceRange place, String text, int from, int to) {
        return new SourceRange(
                place.origin(),
                place.opening(),
                place.line(),
                place.column() + text.codePointCount(0, from),
                text.codePointCount(from, to));
    }

    /// The first key.
    public String first() {
        return steps.getFirst().key();
    }

    /// Sets a value in a scenario and creates missing mappings on the way; an empty value removes the entry. The index
    /// after the last entry of a list appends.
    public void put(Tree.Mapping scenario, Optional<Tree> value, Diagnostics diagnostics) {
        put(Optional.of(scenario), 0, value, diagnostics);
    }

    /// Replaces or removes an existing value.
    private Optional<Tree> put(Optional<Tree> now, int depth, Optional<Tree> value, Diagnostics diagnostics) {
        if (depth == steps.size()) {
            return value;
        }
        Step step = steps.get(depth);
        if (now.orElse(null) instanceof Tree.Listing && step.key().matches("[0-9]{1,6}")) {
            step = new Step(step.key(), Integer.parseInt(step.key()), step.place());
        }
        return step.index() < 0
                ? putKey(now, step, depth, value, diagnostics)
                : putItem(now, step, depth, value, diagnostics);
    }

    private Optional<Tree> putKey(
            Optional<Tree> now, Step step, int depth, Optional<Tree> value, Diagnostics diagnostics) {
        boolean isMapping = now.isPresent() && now.get() instanceof Tree.Mapping;
        if (!isMapping && value.isEmpty()) {
            return now;
        }
        Tree.Mapping mapping = isMapping
                ? (Tree.Mapping) now.get()
                : new Tree.Mapping(steps.get(depth - 1).place());
        boolean isNew = mapping.value(step.key()).isEmpty();
        if (isNew && depth == 1 && isAboutGroupThatRuns()) {
            diagnostics.problem(
                    step.place(),
                    "no group '" + step.key() + "'. "
                            + groupHint(step.key(), mapping.entries().keySet()));
            return now;
        }
        SourceRange key = isNew ? step.place() : mapping.keyPlace(step.key());
        put(mapping.value(step.key()), depth + 1, value, diagnostics)
                .ifPresentOrElse(put -> mapping.put(step.key(), key, put), () -> mapping.remove(step.key()));
        return Optional.of(mapping);
    }

    /// A name such as `p2` is probably a member of the group `p`.
    private String groupHint(String name, Set<String> groups) {
        String group = name.replaceFirst("[0-9]+$", "");
        if (!groups.contains(group)) {
            return Suggestions.hint(name, groups);
        }
        return steps.get(2).key().equals("identity")
                ? "List the identities of all members of '" + group + "' in their order: nodes." + group
                        + ".identity=[{days: 9, su-id: 1000001}, {days: 1, su-id: 1000002}, ...]."
                : "The members of '" + group + "' share this setting. Change it for all under nodes." + group
                        + ", or give the node a group of its own.";
    }

    /// Whether this is the path of a group's setting, other than those that define the group.
    private boolean isAboutGroupThatRuns() {
        return steps.size() > 2
                && first().equals("nodes")
                && !steps.get(2).key().equals("run");
    }

    private Optional<Tree> putItem(
            Optional<Tree> now, Step step, int depth, Optional<Tree> value, Diagnostics diagnostics) {
        if (!(now.orElseGet(() -> new Tree.Listing(step.place())) instanceof Tree.Listing listing)) {
            diagnostics.problem(step.place(), "no such entry: this value is not a list");
            return now;
        }
        int size = listing.items().size();
        boolean isWholeEntry = value.isPresent() && depth == steps.size() - 1;
        if (step.index() == size && isWholeEntry) {
            listing.items().add(value.orElseThrow());
            return Optional.of(listing);
        } else if (step.index() >= size) {
            diagnostics.problem(
                    step.place(),
                    "no such entry: indexes start at [0]" + (isWholeEntry ? ", and [" + size + "] adds an entry" : ""));
            return now;
        }
        put(Optional.of(listing.items().get(step.index())), depth + 1, value, diagnostics)
                .ifPresentOrElse(
                        put -> listing.items().set(step.index(), put),
                        () -> listing.items().remove(step.index()));
        return now;
    }

    /// Whether a path names the same value as another path, or a mapping or a list around that value.
    public static boolean contains(String outer, String inner) {
        return inner.equals(outer) || inner.startsWith(outer + ".") || inner.startsWith(outer + "[");
    }
}
