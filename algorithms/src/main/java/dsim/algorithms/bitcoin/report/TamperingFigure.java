package dsim.algorithms.bitcoin.report;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.MerkleTree;
import dsim.algorithms.bitcoin.tamper.Step;
import dsim.algorithms.bitcoin.tamper.Tampering;
import dsim.algorithms.bitcoin.tamper.Variant;
import dsim.document.BoxDiagram;
import dsim.document.BoxDiagram.Box;
import dsim.document.BoxDiagram.Link;
import dsim.document.BoxDiagram.Stroke;
import dsim.document.BoxDiagram.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The main figure of the Bitcoin lab. From the bottom up, it shows the changed payee, the path through the merkle
/// tree, and a table in which three versions of the block meet three checks.
final class TamperingFigure {

    /// The digits that name a hash.
    private static final int DIGITS = 6;

    private static final double LEVEL = 44;
    private static final double PATH_WIDTH = 270;
    private static final double SIBLING_WIDTH = 130;
    private static final double SIBLING_X = 222;

    private static final double ROW = 30;
    private static final double CELL_WIDTH = 116;
    private static final double DIGIT_WIDTH = 8.2;
    private static final double GAP = 6;

    private final TamperedBlock tampered;
    private final Tampering tampering;
    private final Optional<BlockHeader> next;
    private final List<Box> boxes = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();

    private TamperingFigure(TamperedBlock tampered, Optional<BlockHeader> next) {
        this.tampered = tampered;
        this.tampering = tampered.tampering();
        this.next = next;
    }

    /// Draws a tampered block.
    ///
    /// @param payees the old and the new payee, in words
    /// @param next the header of the next block, if it is known
    static BoxDiagram of(TamperedBlock tampered, List<String> payees, Optional<BlockHeader> next) {
        TamperingFigure figure = new TamperingFigure(tampered, next);
        figure.addChecks(figure.addPath(payees));
        return new BoxDiagram(
                "From the changed payee to the checks of the block",
                figure.caption(),
                ImmutableList.copyOf(figure.boxes),
                ImmutableList.copyOf(figure.links));
    }

    /// Adds the boxes from the payee to the merkle root, and returns the root's box.
    private Box addPath(List<String> payees) {
        int transaction = tampering.redirection().transaction();
        MerkleTree before = tampering.original().merkleTree();
        MerkleTree after = tampering.last().block().merkleTree();
        String payee = "payee of output " + tampering.redirection().output();
        String change = change(BlockAnswer.ends(payees.get(0)), BlockAnswer.ends(payees.get(1)));
        List<Box> below = List.of(add(new Box(0, LEVEL + 8, PATH_WIDTH, Tone.HIGHLIGHTED, payee, change)));
        List<MerkleTree.Step> oldPath = before.path(transaction);
        for (MerkleTree.Step step : after.path(transaction)) {
            MerkleTree.Step old = oldPath.get(step.level());
            String name = step.level() == 0 ? "transaction " + transaction : "level " + step.level();
            boolean isAlone =
                    (step.index() ^ 1) == after.levels().get(step.level()).size();
            below = List.of(
                    addHash(name, old.hash(), step.hash(), step.level(), below), add(sibling(old, step, isAlone)));
        }
        if (oldPath.isEmpty()) {
            below = List.of(addHash("only transaction", tampering.oldTxid(), tampering.newTxid(), 0, below));
        }
        return addHash("merkle root", before.root(), after.root(), Math.max(1, oldPath.size()), below);
    }

    private Box addHash(String name, Hash256 before, Hash256 after, int level, List<Box> sources) {
        String text = name + ": " + change(start(before, DIGITS), start(after, DIGITS));
        Box box = add(new Box(0, -level * LEVEL, PATH_WIDTH, Tone.HIGHLIGHTED, text));
        sources.forEach(source -> links.add(new Link(source, box, Stroke.ARROW, "")));
        return box;
    }

    /// A sibling stands on the side on which it is hashed. It changes only if it covers a repaired coinbase.
    private static Box sibling(MerkleTree.Step old, MerkleTree.Step step, boolean isAlone) {
        double x = step.index() % 2 == 0 ? SIBLING_X : -SIBLING_X;
        double y = -step.level() * LEVEL;
        String hash = start(step.sibling(), DIGITS);
        if (isAlone) {
            return new Box(x, y, SIBLING_WIDTH, Tone.PLAIN, "no sibling, so", hash + " again");
        } else if (old.sibling().equals(step.sibling())) {
            return new Box(x, y, SIBLING_WIDTH, Tone.PLAIN, "sibling " + hash);
        }
        return new Box(x, y, SIBLING_WIDTH, Tone.HIGHLIGHTED, "sibling " + hash, "(new coinbase)");
    }

    /// Adds the table. The most repaired version is its lowest row, because that version has the root below it.
    private void addChecks(Box root) {
        List<Variant> versions = List.of(
                new Variant(Step.ORIGINAL, tampering.original()),
                tampering.variants().getFirst(),
                tampering.last());
        int digits = versions.stream()
                .mapToInt(version ->
                        TamperingWorking.decidingDigits(version.block().header()))
                .reduce(DIGITS, Math::max);
        double hashWidth = Math.max(CELL_WIDTH, (digits + 5) * DIGIT_WIDTH);
        double hashX = CELL_WIDTH / 2 + GAP;
        double rootX = hashX - (hashWidth + CELL_WIDTH) / 2 - GAP;
        double nextX = hashX + (hashWidth + CELL_WIDTH) / 2 + GAP;
        double y = root.y() - LEVEL - 8 - versions.size() * ROW;
        String target = start(tampering.original().header().target().digits(), digits);
        add(new Box(rootX, y - ROW / 2, 0, Tone.HEADING, "Does the root", "in the header", "match?"));
        add(new Box(hashX, y - ROW / 2, 0, Tone.HEADING, "Does the hash", "meet the target", target + "?"));
        add(
                next.isPresent()
                        ? new Box(nextX, y - ROW / 2, 0, Tone.HEADING, "Does the next", "block link to", "this hash?")
                        : new Box(
                                nextX, y - ROW / 2, 0, Tone.HEADING, "Is the hash", "unchanged for", "a next block?"));
        Hash256 linked =
                next.map(BlockHeader::previous).orElse(tampering.original().hash());
        for (Variant version : versions) {
            y += ROW;
            Block block = version.block();
            Hash256 inHeader = block.header().merkleRoot();
            boolean isRootRight = inHeader.equals(block.merkleTree().root());
            boolean isLinked = block.hash().equals(linked);
            add(new Box(
                    rootX - CELL_WIDTH - 2 * GAP,
                    y,
                    0,
                    Tone.HEADING,
                    version.step().word()));
            Box rootCell = addMark(rootX, y, CELL_WIDTH, isRootRight, start(inHeader, DIGITS));
            addMark(hashX, y, hashWidth, block.header().hasProofOfWork(), start(block.hash(), digits));
            addMark(nextX, y, CELL_WIDTH, isLinked, isLinked ? "yes" : "no");
            if (version.equals(tampering.last())) {
                links.add(new Link(root, rootCell, Stroke.ARROW, ""));
            }
        }
    }

    private Box addMark(double x, double y, double width, boolean isPassed, String text) {
        return add(new Box(x, y, width, isPassed ? Tone.PASSED : Tone.FAILED, (isPassed ? "✓ " : "✗ ") + text));
    }

    private Box add(Box box) {
        boxes.add(box);
        return box;
    }

    private String caption() {
        String repaired = "the version '" + tampering.last().step().word() + "'";
        return "Read from the bottom up. "
                + (tampering.changesNothing()
                        ? "The output already has this payee, so nothing changes. "
                        : "The new payee changes each hash above it (old → new). ")
                + (tampering.variant(Step.WITNESS_FIXED).isPresent()
                        ? "The repair of the witness commitment changes the coinbase, and so one sibling. "
                        : "")
                + (next.isEmpty() ? "dsim has seen no next block, so it compares with the original hash. " : "")
                + "The marks are dsim's own checks, not the verdict of a peer. "
                + (tampered.last().isValid()
                        ? "dsim finds no violation in " + repaired + " itself"
                        : "dsim finds " + repaired + " invalid: " + BlockAnswer.causes(tampered.last()))
                + ".";
    }

    private static String change(String before, String after) {
        return before.equals(after) ? before : before + " → " + after;
    }

    private static String start(Object hash, int digits) {
        return hash.toString().substring(0, digits) + "…";
    }
}
