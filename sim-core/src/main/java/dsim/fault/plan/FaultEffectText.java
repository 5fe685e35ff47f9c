package dsim.fault.plan;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import java.util.List;
import java.util.stream.Collectors;

/// Words the effect of a fault. Records store these texts, so they must not change.
public final class FaultEffectText {

    private static final int NAMES_MAX = 5;

    /// Random parts of more nodes are not named.
    private static final int IN_PARTS_MAX = 12;

    private FaultEffectText() {}

    public static String whyNotBegun(FaultSchedule.Entry entry, boolean waitsForRole) {
        if (entry.fault().singleMessage().isPresent()) {
            return "no such message was sent";
        } else if (entry.when().isPresent()) {
            return "did not happen, because its condition never held";
        }
        return "did not happen, because "
                + (waitsForRole ? "the plan was waiting for the holder of a role" : "the run had ended");
    }

    public static String of(Fault fault, long affected, List<Address> nodes, List<ImmutableList<Address>> parts) {
        String verb = fault.kind().pastTense();
        if (fault.kind() == FaultKind.HEAL) {
            return verb + " " + Numbers.counted(affected, "cut");
        }

        if (affected == 0) {
            return verb + " nothing";
        }
        if (nodes.isEmpty()) {
            return verb + " " + Numbers.counted(affected, "message")
                    + (fault instanceof Fault.Split ? between(parts) : "");
        }
        String names = nodes.stream().limit(NAMES_MAX).map(Address::host).collect(Collectors.joining(", "));
        return verb + " " + names + (affected > NAMES_MAX ? " and " + (affected - NAMES_MAX) + " more" : "");
    }

    /// Describes the parts of a partition, such as `between [p1, p3] and [p2, p4]`.
    private static String between(List<ImmutableList<Address>> parts) {
        int size = parts.stream().mapToInt(List::size).sum();
        return size == 0 || size > IN_PARTS_MAX
                ? ""
                : parts.stream()
                        .map(part -> Lists.transform(part, Address::host).toString())
                        .collect(Collectors.joining(" and ", " between ", ""));
    }
}
