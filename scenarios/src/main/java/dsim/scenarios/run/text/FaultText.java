package dsim.scenarios.run.text;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithms.lab.Terms;
import dsim.document.Numbers;
import dsim.document.WordList;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.Labs;
import dsim.trace.MessageIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/// Describes faults, and the nodes that they concern, in words.
public final class FaultText {

    private static final int NAMES_MAX = 4;

    private record Sides(List<Address> fewer, List<Address> others) {}

    private final Scenario scenario;
    private final Terms terms;

    public FaultText(Scenario scenario) {
        this.scenario = scenario;
        this.terms = Labs.termsOf(scenario);
    }

    /// Describes a fault whose [parts][FaultReport.Line#parts] are known, but not yet its effect.
    public String of(FaultSchedule.Entry entry, ImmutableList<ImmutableList<Address>> parts) {
        return phrase(new FaultReport.Line(
                entry, OptionalLong.empty(), OptionalLong.empty(), 0, "", ImmutableList.of(), parts));
    }

    /// Describes the effect of a fault, such as `p7 crashes for 3 s`.
    public String of(FaultReport.Line line) {
        return (line.affected() == 0 ? "planned, but without effect: " : "")
                + phrase(line)
                + awaited(line)
                + idleCut(line)
                + beforeStart(line);
    }

    /// Describes the effect of a fault from the side of the nodes, such as `n2 is cut off from n1 and n3 for 3 s`.
    public String inStory(FaultReport.Line line) {
        return sides(line)
                .map(sides -> names(sides.fewer) + (sides.fewer.size() == 1 ? " is" : " are") + " cut off from "
                        + names(sides.others) + lasting(line))
                .orElseGet(() -> of(line));
    }

    /// Names a fault and its time as a part of a sentence, such as `p7's crash at 1.02 s`.
    public String noun(FaultReport.Line line) {
        Fault fault = line.entry().fault();
        String kind = fault.kind().words().noun();
        String noun = switch (fault.kind().scope()) {
            case NODES -> ofNodes(kind, line);
            case LINKS -> "the " + kind + (fault.kind() == FaultKind.PARTITION ? " " + whichPartition(line) : "");
            case MESSAGE -> "the " + kind + " of " + ofMessage(fault);
        };
        if (line.entry().when().isPresent()) {
            // In a rerun, the condition may hold at another time.
            return noun + " (when " + line.entry().when().get().name() + ")";
        }
        OptionalLong begin = line.armedAtNanos();
        return begin.isEmpty() ? noun : noun + " at " + RunText.time(begin.getAsLong());
    }

    private String whichPartition(FaultReport.Line line) {
        return sides(line)
                .map(sides -> "that cuts off " + names(sides.fewer))
                .orElseGet(() -> new LinePhrases(line).blocks());
    }

    private String ofNodes(String noun, FaultReport.Line line) {
        String nodes = names(affected(line));
        return line.nodes().size() == 1 ? nodes + "'s " + noun : "the " + noun + " of " + nodes;
    }

    /// Names the message that a fault loses or delays, such as `p5's Coordinator to p6`.
    public static String ofMessage(Fault fault) {
        MessageIdentity message = fault.singleMessage().orElseThrow();
        return message.from().host() + "'s " + message.type() + " to "
                + message.to().host();
    }

    /// The two sides of a partition, or of a cut in both directions; empty for other faults.
    private static Optional<Sides> sides(FaultReport.Line line) {
        Fault fault = line.entry().fault();
        boolean isOneWay = fault instanceof Fault.OfLinks links && !links.bothWays();
        if (line.parts().size() != 2 || !fault.kind().cuts() || isOneWay) {
            return Optional.empty();
        }
        int smaller = line.parts().get(0).size() <= line.parts().get(1).size() ? 0 : 1;
        ImmutableSet<Address> fewer = ImmutableSet.copyOf(line.parts().get(smaller));
        List<Address> more = line.parts().get(1 - smaller);
        List<Address> others =
                more.stream().filter(node -> !fewer.contains(node)).toList();
        boolean isCutWithin = fewer.size() > 1 && others.size() < more.size();
        return isCutWithin ? Optional.empty() : Optional.of(new Sides(fewer.asList(), others));
    }

    private static String lasting(FaultReport.Line line) {
        return line.entry().lasting().map(each -> " for " + time(each)).orElse("");
    }

    private static String awaited(FaultReport.Line line) {
        if (line.armedAtNanos().isPresent()) {
            return "";
        }
        return line.entry()
                .when()
                .map(when -> " (its condition never held from then on: " + when.name() + ")")
                .orElse("");
    }

    private static String idleCut(FaultReport.Line line) {
        if (line.affected() > 0
                || line.armedAtNanos().isEmpty()
                || !line.entry().fault().kind().cuts()) {
            return "";
        }
        boolean hasEmptyBlock = line.entry().fault() instanceof Fault.Partition
                && line.parts().stream().skip(1).anyMatch(List::isEmpty);
        return hasEmptyBlock
                ? " (a block is empty: an earlier block has taken its nodes, or no node has its role)"
                : " (there is no message for it to stop)";
    }

    /// A fault may also come first if it has the same time as the start.
    private String beforeStart(FaultReport.Line line) {
        if (line.affected() > 0
                || line.armedAtNanos().isEmpty()
                || line.entry().fault().kind().scope() != FaultKind.Scope.NODES
                || !(line.entry().fault().targets().getFirst() instanceof Target.Nodes target)) {
            return "";
        }
        return firstStart(ImmutableSet.copyOf(target.addresses()))
                .filter(start -> start.toNanos() >= line.armedAtNanos().getAsLong())
                .map(start -> " (too early: it came before the start at " + time(start) + ")")
                .orElse("");
    }

    private Optional<Duration> firstStart(Set<Address> nodes) {
        return scenario.groups().stream()
                .flatMap(group -> group.numbers().entrySet().stream()
                        .filter(node -> nodes.contains(node.getKey()))
                        .map(node -> group.start().of(node.getValue() - 1)))
                .min(Duration::compareTo);
    }

    private String phrase(FaultReport.Line line) {
        return line.entry().fault().describe(new LinePhrases(line));
    }

    /// Names what a fault has hit, or else what it aims at.
    private final class LinePhrases implements Fault.Phrases {

        private final FaultReport.Line line;

        LinePhrases(FaultReport.Line line) {
            this.line = line;
        }

        @Override
        public String nodes() {
            return names(affected(line));
        }

        @Override
        public String nodesThat(String pluralVerb) {
            Target nodes = affected(line);
            boolean isOne = nodes instanceof Target.Nodes known
                    ? known.addresses().size() == 1
                    : nodes instanceof Target.Holders || nodes instanceof Target.Trigger;
            return names(nodes) + " " + (isOne ? line.entry().fault().kind().presentTense() : pluralVerb);
        }

        @Override
        public String links() {
            Fault.OfLinks planned = (Fault.OfLinks) line.entry().fault();
            boolean areKnown = !line.parts().isEmpty()
                    && !side(line, 0).addresses().isEmpty()
                    && !side(line, 1).addresses().isEmpty();
            Target from = areKnown ? side(line, 0) : planned.from();
            Target to = areKnown ? side(line, 1) : planned.to();
            if (from.equals(to) && from instanceof Target.Nodes) {
                return "among " + names(from);
            }
            String oneWay = "from " + names(from) + " to " + names(to);
            if (!planned.bothWays()) {
                return oneWay;
            }
            // "between n2 and n1 and n3" would not show where the second side begins
            return oneWay.contains(" and ") ? oneWay + " and back" : "between " + names(from) + " and " + names(to);
        }

        @Override
        public String blocks() {
            Fault fault = line.entry().fault();
            if (!line.parts().isEmpty()) {
                return line.parts().stream().map(FaultText.this::names).collect(Collectors.joining(" | "));
            }
            return fault instanceof Fault.Split split
                    ? names(split.nodes()) + " into " + split.into() + " parts"
                    : ((Fault.Partition) fault)
                            .blocks().stream().map(FaultText.this::names).collect(Collectors.joining(" | "));
        }

        @Override
        public String message() {
            MessageIdentity message = line.entry().fault().singleMessage().orElseThrow();
            return message.type() + " no. " + message.number() + " from "
                    + message.from().host() + " to " + message.to().host();
        }

        @Override
        public String lasting() {
            return FaultText.lasting(line);
        }

        @Override
        public String time(Duration duration) {
            return FaultText.time(duration);
        }
    }

    private static Target affected(FaultReport.Line line) {
        return line.nodes().isEmpty() ? ((Fault.OfNodes) line.entry().fault()).nodes() : new Target.Nodes(line.nodes());
    }

    /// The senders (0) or the receivers (1) of a fault of links. A single node on the other side has no link to itself.
    private static Target.Nodes side(FaultReport.Line line, int side) {
        return new Target.Nodes(line.parts().get(side).stream()
                .filter(node -> !line.parts().get(1 - side).equals(List.of(node)))
                .collect(ImmutableList.toImmutableList()));
    }

    private String names(Target target) {
        return switch (target) {
            case Target.Nodes nodes -> names(nodes.addresses());
            case Target.Holders holders -> "the " + holders.role();
            case Target.Trigger _ -> "the triggering node";
            case Target.Pick pick -> pick.count() + " of " + names(pick.of());
            case Target.Share share -> Numbers.percent(share.ratio()) + " of " + names(share.of());
            case Target.Union union -> union.parts().stream().map(this::names).collect(Collectors.joining(" and "));
            case Target.LastCrashed _ -> "the nodes that crashed last";
        };
    }

    /// Names some nodes, such as `p1 and p3`, `p5–p9` or `12 nodes`.
    public String names(List<Address> nodes) {
        int last = nodes.size() - 1;
        if (nodes.size() >= NAMES_MAX && areConsecutive(nodes)) {
            return terms.nameOf(nodes.getFirst()) + "–" + terms.nameOf(nodes.get(last));
        } else if (last < 0 || last >= NAMES_MAX) {
            return Numbers.counted(nodes.size(), "node");
        }
        return WordList.of(Lists.transform(nodes, terms::nameOf));
    }

    private boolean areConsecutive(List<Address> nodes) {
        return scenario.groups().stream().map(Group::addresses).anyMatch(group -> {
            int first = group.indexOf(nodes.getFirst());
            return first >= 0
                    && group.subList(first, Math.min(group.size(), first + nodes.size()))
                            .equals(nodes);
        });
    }

    public static String time(Duration duration) {
        return Numbers.seconds(Numbers.inSeconds(duration.toNanos()));
    }
}
