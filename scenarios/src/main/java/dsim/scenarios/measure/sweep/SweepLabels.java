package dsim.scenarios.measure.sweep;

import dsim.scenarios.run.seeds.RunSummary;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Names the varied values and the metrics of a sweep in words, for axes and columns. JSON and CSV keep the keys.
final class SweepLabels {

    private static final String NODES = "number of nodes";
    private static final Pattern OF_GROUP = Pattern.compile("nodes\\.([^.]+)\\.(.+)");

    private final boolean hasOneGroup;

    SweepLabels(SweepPlan plan) {
        this.hasOneGroup = plan.points().getFirst().scenario().groups().size() == 1;
    }

    /// Such as "election messages" for `election.messages`, or "peer time" for a part of the distribution time.
    static String metric(String name) {
        String ofGroup = ShownMetrics.DISTRIBUTION_TIME + ".";
        return name.startsWith(ofGroup) ? name.substring(ofGroup.length()) + " time" : name.replace('.', ' ');
    }

    /// The heading of a metric's column. Beside the column of its tally, a part needs only its own name, such as "OK".
    static String column(String name, List<String> columns) {
        return columns.stream()
                .filter(whole -> RunSummary.isTally(whole) && name.startsWith(whole + "."))
                .findFirst()
                .map(whole -> name.substring(whole.length() + 1))
                .orElse(metric(name));
    }

    /// Such as "number of nodes" for `nodes.p.count`. The group is named only if there are several.
    String path(String path) {
        Matcher setting = OF_GROUP.matcher(path);
        if (!setting.matches()) {
            return switch (path) {
                case "stop.at" -> "length of the run";
                case "network.topology" -> "topology";
                default -> path.replace('.', ' ');
            };
        }
        String words = switch (setting.group(2)) {
            case "count" -> NODES;
            case "run" -> "algorithm";
            default -> setting.group(2).replaceFirst("^params\\.", "").replace('.', ' ');
        };
        return hasOneGroup ? words : words + " in " + setting.group(1);
    }

    /// The heading of a column, such as "nodes in peer". It is short, so that two means fit beside it.
    String heading(String path) {
        return path(path).replace(NODES + " in ", "nodes in ");
    }

    /// The values of a point within a sentence, such as "4 nodes and network loss 1%".
    String phrase(Map<String, String> byPath) {
        return byPath.entrySet().stream()
                .map(value -> phrase(path(value.getKey()), value.getValue()))
                .collect(Collectors.joining(" and "));
    }

    private static String phrase(String label, String value) {
        if (!label.startsWith(NODES)) {
            return label + " " + value;
        }
        return value + (value.equals("1") ? " node" : " nodes") + label.substring(NODES.length());
    }

    /// Such as "number of nodes = 4, network loss = 1%".
    String values(Map<String, String> byPath) {
        return byPath.entrySet().stream()
                .map(value -> path(value.getKey()) + " = " + value.getValue())
                .collect(Collectors.joining(", "));
    }
}
