package dsim.network;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// The links of all pairs of nodes, with all rules applied. Nodes that are in the same sets of all rules form a class,
/// and the table has one link for each pair of classes.
///
/// If several rules match a link and set the same field, the last rule wins. There may be at most 4,096 classes.
final class LinkTable {

    /// Limits the table to 64 MiB.
    static final int CLASSES_MAX = 4096;

    /// A change of some links.
    record Rule(LinkSelector where, UnaryOperator<Link> change) {}

    private final short[] classOf;
    private final int classes;
    private final Path[] paths;

    /// Applies rules to a link, in order.
    ///
    /// @throws IllegalArgumentException if the rules divide the nodes into more than [#CLASSES_MAX] classes
    LinkTable(int nodes, Link link, List<Rule> rules) {
        classOf = new short[nodes];
        int[] sizes = new int[rules.isEmpty() ? 1 : CLASSES_MAX];
        sizes[0] = nodes;
        int count = 1;
        for (Rule rule : rules) {
            for (NodeSet set : rule.where().sets()) {
                count = divide(sizes, count, set);
            }
        }
        classes = count;
        Link[] links = new Link[classes * classes];
        Arrays.fill(links, link);
        apply(rules, links);
        if (classes == 1) { // hashing a link for the first time takes longer than all else here
            paths = new Path[] {new Path(links[0])};
            return;
        }
        Map<Link, Path> known = new HashMap<>();
        paths = Arrays.stream(links)
                .map(one -> known.computeIfAbsent(one, Path::new))
                .toArray(Path[]::new);
    }

    /// The link from one node to another.
    Path of(int from, int to) {
        return classes == 1 ? paths[0] : paths[classOf[from] * classes + classOf[to]];
    }

    boolean limitsBandwidth() {
        return Arrays.stream(paths).anyMatch(path -> path.link.bandwidth().isLimited());
    }

    /// Splits each class that is partly in a set. Returns the new number of classes.
    private int divide(int[] sizes, int count, NodeSet set) {
        int[] inside = new int[count];
        set.forEach(node -> inside[classOf[node]]++);
        short[] becomes = new short[count];
        int next = count;
        for (int one = 0; one < count; one++) {
            boolean isDivided = inside[one] > 0 && inside[one] < sizes[one];
            if (isDivided && next == CLASSES_MAX) {
                throw new IllegalArgumentException(
                        "link rules may divide the nodes into at most " + CLASSES_MAX + " kinds, not more");
            } else if (isDivided) {
                sizes[one] -= inside[one];
                sizes[next] = inside[one];
            }
            becomes[one] = (short) (isDivided ? next++ : one);
        }
        set.forEach(node -> classOf[node] = becomes[classOf[node]]);
        return next;
    }

    private void apply(List<Rule> rules, Link[] links) {
        int[] first = new int[classes];
        int[] last = new int[classes];
        for (int node = classOf.length - 1; node >= 0; node--) {
            first[classOf[node]] = node;
        }
        for (int node = 0; node < classOf.length; node++) {
            last[classOf[node]] = node;
        }
        for (Rule rule : rules) {
            Map<Link, Link> changed = new HashMap<>();
            int[] concerned = concerned(rule.where());
            for (int from : concerned) {
                for (int to : concerned) {
                    // The first and the last node: a class with two nodes has links to itself.
                    if (rule.where().contains(first[from], last[to])) {
                        links[from * classes + to] = changed.computeIfAbsent(links[from * classes + to], rule.change());
                    }
                }
            }
        }
    }

    private int[] concerned(LinkSelector pairs) {
        boolean[] isConcerned = new boolean[classes];
        for (NodeSet set : pairs.sets()) {
            set.forEach(node -> isConcerned[classOf[node]] = true);
        }
        return IntStream.range(0, classes).filter(one -> isConcerned[one]).toArray();
    }
}
