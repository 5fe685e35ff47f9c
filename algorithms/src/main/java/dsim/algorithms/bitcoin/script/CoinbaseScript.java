package dsim.algorithms.bitcoin.script;

import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.Script;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The script of a coinbase: the height (since BIP 34) and any data of the miner.
public final class CoinbaseScript {

    private static final int NAMES_HEIGHT_FROM_VERSION = 2;
    private static final int HEIGHT_SIZE_MAX = 4;
    private static final int TEXT_MIN = 4;

    /// No control characters, line separators or invalid bytes.
    private static final Pattern TEXT = Pattern.compile("[^\\p{C}\\p{Zl}\\p{Zp}\uFFFD]+");

    private CoinbaseScript() {}

    /// The height in the coinbase of a block, if its version requires one.
    public static OptionalInt heightOf(Block block) {
        if (block.header().version() < NAMES_HEIGHT_FROM_VERSION
                || block.coinbase().isEmpty()) {
            return OptionalInt.empty();
        }
        Instructions start =
                new Instructions(block.coinbase().get().inputs().getFirst().script());
        if (!start.next() || (start.op() > HEIGHT_SIZE_MAX && start.small() < 0)) {
            return OptionalInt.empty();
        }
        try {
            long height = start.isPush() ? ScriptNumber.parse(start.pushed(), HEIGHT_SIZE_MAX) : start.small();
            return height > 0 ? OptionalInt.of((int) height) : OptionalInt.empty();
        } catch (ScriptFaultException e) {
            throw new AssertionError(e);
        }
    }

    /// Whether a coinbase script starts with a height.
    public static boolean names(int height, Script script) {
        return script.toString().startsWith(startFor(height).toHex());
    }

    /// The start of the coinbase script at a height: it pushes the height.
    public static ByteString startFor(int height) {
        return height >= 1 && height <= 16
                ? ByteString.of((byte) (Op.PUSH_1 + height - 1))
                : Scripts.pushOf(ScriptNumber.of(height));
    }

    /// The longest UTF-8 text in a script, of at least four characters without control characters; otherwise empty.
    public static String textOf(Script script) {
        String longest = TEXT.matcher(new String(script.bytes().toByteArray(), StandardCharsets.UTF_8))
                .results()
                .map(MatchResult::group)
                .reduce("", (one, other) -> other.length() > one.length() ? other : one);
        return longest.length() >= TEXT_MIN ? longest.strip() : "";
    }
}
