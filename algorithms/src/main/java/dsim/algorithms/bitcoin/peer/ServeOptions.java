package dsim.algorithms.bitcoin.peer;

import dsim.algorithm.Param;
import java.util.Optional;
import java.util.OptionalInt;

/** The options of {@code serve bitcoin} that select the chain. */
public record ServeOptions(
        @Param("chain to serve; default: main, or regtest if its blocks are missing")
        Optional<ServedBlocks> network,

        @Param(value = "initial height of the chain", absent = "all", min = "0", max = "4312")
        OptionalInt shortChain) {

    /** The scenario of one node. */
    public String scenario() {
        String chain = replacesMain()
                ? "network: regtest, replaces-main: true"
                : "network: " + network.orElse(ServedBlocks.MAIN);
        String height = shortChain.isPresent() ? ", short-chain: " + shortChain.getAsInt() : "";
        return "nodes: {bitcoin: {run: bitcoin-peer, params: {" + chain + height + "}}}";
    }

    /** A note that tells the user which chain is served, if it is not the main chain that was expected. */
    public Optional<String> note() {
        return replacesMain()
                ? Optional.of("serves the regtest chain in place of the first blocks of the main network: "
                        + MainBlocks.found().shortage() + ". 'dsim live bitcoin --save-blocks' gets them")
                : Optional.empty();
    }

    private boolean replacesMain() {
        return network.isEmpty()
                && shortChain.orElse(0) <= ServedBlocks.REGTEST.heightMax()
                && !MainBlocks.found().reach(shortChain.orElse(MainBlocks.HEIGHT));
    }
}
