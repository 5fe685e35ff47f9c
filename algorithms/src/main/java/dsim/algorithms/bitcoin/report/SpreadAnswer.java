package dsim.algorithms.bitcoin.report;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.advice.PassiveObserver;
import dsim.algorithms.bitcoin.history.BlockSpread;
import dsim.document.Answer;
import dsim.document.Emphasis;
import dsim.document.Numbers;
import dsim.document.Section;

/// Says how far tampered blocks have spread, and whether the nodes agree at the end.
public record SpreadAnswer(BlockSpread spread) implements PassiveObserver {

    @Override
    public ImmutableList<Section> sections() {
        // The client's answer already tells the verdict of a single node.
        boolean isTold = spread.nodes() < 2 && spread.everTampered().isEmpty();
        return ImmutableList.of(isTold ? Emphasis.DETAIL.of(tampering()) : Answer.of(tampering(), agreement()));
    }

    private String tampering() {
        if (spread.tamperedArrivals() == 0) {
            return "";
        }
        int nodes = spread.everTampered().size();
        return nodes == 0
                ? "No node accepts a tampered block."
                : "A tampered block is accepted by " + Numbers.counted(nodes, "node") + ".";
    }

    private String agreement() {
        if (spread.nodes() < 2 || !spread.hasAccepted()) {
            return "";
        }
        return switch (spread.tipCount()) {
            case 1 ->
                "At the end, all " + spread.nodes() + " linked nodes have the same "
                        + (spread.tampered().isEmpty() ? "best block." : "tampered chain.");
            default -> "At the end, the nodes have " + spread.tipCount() + " different best blocks.";
        };
    }
}
