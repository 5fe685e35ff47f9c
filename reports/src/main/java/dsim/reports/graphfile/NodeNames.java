package dsim.reports.graphfile;

import com.google.common.base.CharMatcher;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import dsim.reports.table.Cells;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The names of a graph's first nodes, which show whether other parts of a log's lines have become nodes. Names that
/// merely differ, such as a seed `s1` among peers `p3`, are no sign of that.
final class NodeNames {

    private static final int NAMES_MAX = 2000;
    private static final CharMatcher DIGITS = CharMatcher.inRange('0', '9');
    private static final CharMatcher BRACKETS = CharMatcher.anyOf("()[]{}");
    private static final CharMatcher AFTER_LABEL = CharMatcher.anyOf(" :/");

    /// Text such as `id=7`, `from:7`, `[main]` or a time of day, but no URL with a query.
    private static final Pattern LOG_TEXT = Pattern.compile(
            "^[^?]*=|^(?i:from|src|source):|^[\\[(]\\w++[\\])]$|(^|[\\sT\\[])\\d\\d:\\d\\d:\\d\\d(?![:\\w])");

    private final Set<String> names = new LinkedHashSet<>();
    private final Multiset<String> owners = HashMultiset.create();

    void add(String name) {
        if (names.size() < NAMES_MAX) {
            names.add(name);
        }
    }

    /// Notes a name that begins a list of neighbours. A node begins one list, but a word of a log begins many.
    void addOwnerOfList(String name) {
        if (names.contains(name)) {
            owners.add(name);
        }
    }

    /// Finds a name that is a part of a line instead of a node.
    Optional<Misreading> misreading(boolean isBipartite) {
        return unpairedBrackets().or(() -> isBipartite ? Optional.empty() : otherText());
    }

    /// Names such as `(7` and `7)` show that the lines were split in the wrong places. But a few names may really
    /// contain a single bracket.
    private Optional<Misreading> unpairedBrackets() {
        List<String> unpaired =
                names.stream().filter(NodeNames::hasUnpairedBrackets).toList();
        return unpaired.stream()
                .filter(name -> 10 * unpaired.size() > names.size() || names.contains(BRACKETS.trimFrom(name)))
                .findFirst()
                .map(name -> new Misreading(
                        name,
                        "the brackets in the name " + Cells.shown(name) + " do not pair up, so one node would count as"
                                + " several. Remove the brackets, or the words around them"));
    }

    private static boolean hasUnpairedBrackets(String name) {
        return BRACKETS.matchesAnyOf(name)
                && Stream.of("()", "[]", "{}")
                        .anyMatch(pair -> CharMatcher.is(pair.charAt(0)).countIn(name)
                                != CharMatcher.is(pair.charAt(1)).countIn(name));
    }

    /// Finds a name that seems to be other text, if more than a tenth of the nodes are numbered in another way.
    private Optional<Misreading> otherText() {
        List<String> usualNames = Multimaps.index(names, NodeNames::shape).asMap().values().stream()
                .filter(alike -> alike.size() > Math.max(2, names.size() / 10))
                .map(alike -> alike.iterator().next())
                .filter(Cells::hasDigit)
                .toList();
        for (String odd : names) {
            for (String usual : usualNames) {
                if (!shape(odd).equals(shape(usual)) && isOdd(odd)) {
                    return Optional.of(new Misreading(
                            odd,
                            Cells.shown(odd) + " would be a node beside nodes such as " + Cells.shown(usual)
                                    + ". Write all nodes in the same way, and leave out other words"));
                }
            }
        }
        return Optional.empty();
    }

    /// Whether a name is text of a log, or another node's name with a label or a full stop, as in `Peer 7`.
    private boolean isOdd(String name) {
        int label = AFTER_LABEL.indexIn(name);
        return LOG_TEXT.matcher(name).find()
                || owners.count(name) > 1
                || (label >= 0 && names.contains(name.substring(label + 1)))
                || (name.endsWith(".") && names.contains(name.substring(0, name.length() - 1)));
    }

    private static String shape(String name) {
        return DIGITS.collapseFrom(name, '0');
    }
}
