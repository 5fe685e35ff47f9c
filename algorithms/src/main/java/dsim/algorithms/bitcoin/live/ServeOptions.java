package dsim.algorithms.bitcoin.live;

import dsim.algorithm.Param;
import dsim.algorithms.bitcoin.protocol.peer.MainBlocks;
import dsim.algorithms.bitcoin.protocol.peer.ServedBlocks;
import java.util.Optional;
import java.util.OptionalInt;

/// The options of `serve bitcoin` that select the chain.
public record ServeOptions(
        @Param("chain to serve; default: main, or regtest if its blocks are missing")
        Optional<ServedBlocks> network,

        @Param(value = "initial height of the chain", absent = "all", min = "0", max = "4312")
        OptionalInt shortChain,

        @Param(value = "serves regtest, with further blocks up to height 10,000", byDefault = "false")
        boolean extend) {

    public ServeOptions {
        if (extend
                && network.filter(chain -> chain != ServedBlocks.REGTEST && chain != ServedBlocks.REGTEST_EXTENDED)
                        .isPresent()) {
            throw new IllegalArgumentException("--extend works only with the chain regtest: remove --network");
        }
    }

    /// The scenario of one node.
    public String scenario() {
        String chain = "network: " + served() + (replacesMain() ? ", replaces-main: true" : "");
        String height = shortChain.isPresent() ? ", short-chain: " + shortChain.getAsInt() : "";
        return "nodes: {bitcoin: {run: bitcoin-peer, params: {" + chain + height + "}}}";
    }

    private ServedBlocks served() {
        return extend
                ? ServedBlocks.REGTEST_EXTENDED
                : network.orElseGet(() -> replacesMain() ? ServedBlocks.REGTEST : ServedBlocks.MAIN);
    }

    /// A note that tells the user which chain is served, if it is not the main chain that was expected.
    public Optional<String> note() {
        if (extend) {
            return Optional.of(
                    "serves a regtest chain that dsim has extended; these are not the blocks of the main network");
        }
        return replacesMain()
                ? Optional.of(
                        "serves the regtest chain in place of the first blocks of the main network: "
                                + MainBlocks.found().shortage()
                                + ". 'dsim live bitcoin --save-blocks' gets them. Add --extend to serve a block for every student number")
                : Optional.empty();
    }

    private boolean replacesMain() {
        return network.isEmpty() && (extend || isMainMissing());
    }

    private boolean isMainMissing() {
        return shortChain.orElse(0) <= ServedBlocks.REGTEST.heightMax()
                && !MainBlocks.found().reach(shortChain.orElse(MainBlocks.HEIGHT));
    }
}
