package dsim.reports.graphfile;

import com.google.common.base.CharMatcher;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dsim.reports.table.Cells;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The names of a graph's first nodes, which show whether other parts of a log's lines have become nodes. Names that
 * merely differ, such as a seed {@code s1} among peers {@code p3}, are no sign of that.
 */
final class NodeNames {

    private static final int NAMES_MAX = 2000;
    private static final CharMatcher DIGITS = CharMatcher.inRange('0', '9');
    private static final CharMatcher AFTER_LABEL = CharMatcher.anyOf(" :/");

    /** Text such as {@code id=7}, {@code from:7}, {@code [main]} or a time of day. */
    private static final Pattern LOG_TEXT =
            Pattern.compile("=|^(?i:from|src|source):|^\\W\\w++\\W$|(^|[\\sT\\[])\\d\\d:\\d\\d:\\d\\d(?![:\\w])");

    private final Set<String> names = new LinkedHashSet<>();
    private final Set<String> listed = new HashSet<>();
    private final Set<String> listedAgain = new HashSet<>();

    void add(String name) {
        if (names.size() < NAMES_MAX) {
            names.add(name);
        }
    }

    /** Notes a name that begins a list of neighbours. A node begins one list, but a word of a log begins many. */
    void addOwnerOfList(String name) {
        if (listed.size() < NAMES_MAX && !listed.add(name)) {
            listedAgain.add(name);
        }
    }

    /** A warning if a name seems to be other text, and more than a tenth of the nodes are numbered in another way. */
    Optional<String> doubt() {
        Multiset<String> shapes = HashMultiset.create();
        names.forEach(name -> shapes.add(shape(name)));
        int many = Math.max(2, names.size() / 10);
        Set<String> compared = new HashSet<>();
        for (String odd : names) {
            if (isOdd(odd) && compared.add(shape(odd))) {
                for (String usual : names) {
                    String shape = shape(usual);
                    if (Cells.hasDigit(usual) && shapes.count(shape) > many && !shape.equals(shape(odd))) {
                        return Optional.of(
                                "both " + Cells.shown(odd) + " and " + Cells.shown(usual) + " were read as nodes");
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Whether a name is text of a log, or another node's name after a label, as {@code Peer 7} is beside {@code 7}. */
    private boolean isOdd(String name) {
        int label = AFTER_LABEL.indexIn(name);
        return LOG_TEXT.matcher(name).find()
                || listedAgain.contains(name)
                || (label >= 0 && names.contains(name.substring(label + 1)));
    }

    private static String shape(String name) {
        return DIGITS.collapseFrom(name, '0');
    }
}
