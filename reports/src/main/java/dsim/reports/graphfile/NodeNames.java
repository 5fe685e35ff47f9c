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

/// The names of a graph's first nodes, which show whether other parts of a log's lines have become nodes. Names that
/// merely differ, such as a seed `s1` among peers `p3`, are no sign of that.
final class NodeNames {

    private static final int NAMES_MAX = 2000;
    private static final CharMatcher DIGITS = CharMatcher.inRange('0', '9');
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

    /// A warning if a name seems to be other text, and more than a tenth of the nodes are numbered in another way.
    Optional<String> doubt() {
        List<String> usualNames = Multimaps.index(names, NodeNames::shape).asMap().values().stream()
                .filter(alike -> alike.size() > Math.max(2, names.size() / 10))
                .map(alike -> alike.iterator().next())
                .filter(Cells::hasDigit)
                .toList();
        for (String odd : names) {
            for (String usual : usualNames) {
                if (!shape(odd).equals(shape(usual)) && isOdd(odd)) {
                    return Optional.of(
                            "both " + Cells.shown(odd) + " and " + Cells.shown(usual) + " were read as nodes");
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
