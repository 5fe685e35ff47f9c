package dsim.algorithms.bitcoin.report;

import com.google.common.collect.ImmutableList;
import com.google.common.net.InetAddresses;
import dsim.actor.Address;
import dsim.algorithm.Param;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.protocol.client.ClientConfig;
import dsim.algorithms.bitcoin.protocol.client.Submission;
import dsim.algorithms.bitcoin.protocol.peer.MainBlocks;
import dsim.algorithms.bitcoin.script.Payee;
import dsim.algorithms.bitcoin.tamper.Redirection;
import dsim.algorithms.bitcoin.tamper.Step;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Options of `live bitcoin`: which block, where it comes from, and how to tamper with it.
public record BlockOptions(
        @Param(
                value = "full nodes to try, in this order (default: public nodes; default port: the network's port)",
                position = 1,
                label = "HOST:PORT")
        Optional<ImmutableList<String>> peers,

        @Param("network of the block; default: that of the file, or main")
        Optional<BitcoinNetwork> network,

        @Param(value = "height of the block", min = "0") OptionalInt height,

        @Param(value = "student id: selects the height ID modulo 10,000", min = "0", label = "ID")
        Optional<Long> suId,

        @Param(value = "another divisor for --su-id", min = "1")
        OptionalInt modulo,

        @Param(value = "position of the block in the file, from 0", min = "0")
        OptionalInt index,

        @Param(value = "transaction to tamper with, 0 the coinbase; default: first after the coinbase", min = "0")
        OptionalInt tx,

        @Param(value = "output of that transaction to redirect", byDefault = "0", min = "0")
        int output,

        @Param(value = "new payee; default: a key hash without a known key", label = "ADDRESS|SCRIPT")
        Optional<String> to,

        @Param(value = "redoes the proof of work of the tampered block", byDefault = "false")
        boolean mine,

        @Param(value = "maximum number of hashes for --mine", byDefault = "50000000", min = "1")
        long mineMax,

        @Param(value = "does not tamper with the block", byDefault = "false")
        boolean noTamper,

        @Param(value = "submits the tampered block to the peer, step by step", byDefault = "false")
        boolean submit,

        @Param(value = "allows --submit outside of regtest", byDefault = "false")
        boolean yesOnMain,

        @Param(value = "lists all transactions, not only the first ones", byDefault = "false")
        boolean all,

        @Param(value = "saves the first blocks of main for scenarios and serve", byDefault = "false")
        boolean saveBlocks) {

    /// Names that resolve to public nodes of the main network. The prefix `x9.` asks for nodes with all blocks and
    /// witnesses. There are three, because a seed can be down for days. Source: Bitcoin Core, `kernel/chainparams.cpp`.
    public static final ImmutableList<String> DNS_SEEDS =
            ImmutableList.of("x9.seed.btc.petertodd.net", "x9.dnsseed.bluematt.me", "x9.seed.mainnet.achownodes.xyz");

    public static final String SUBMIT_NEEDS_NODE =
            "dsim submits blocks only to a node that you name: give its HOST:PORT";

    public BlockOptions {
        if (height.isPresent() && suId.isPresent()) {
            throw new IllegalArgumentException("--height and --su-id cannot be combined");
        } else if (modulo.isPresent() && suId.isEmpty()) {
            throw new IllegalArgumentException("--modulo requires --su-id");
        } else if (noTamper && (tx.isPresent() || to.isPresent() || mine || submit)) {
            throw new IllegalArgumentException("--no-tamper excludes --tx, --to, --mine and --submit");
        } else if (saveBlocks
                && (height.isPresent()
                        || suId.isPresent()
                        || index.isPresent()
                        || submit
                        || network.orElse(BitcoinNetwork.MAIN) != BitcoinNetwork.MAIN)) {
            throw new IllegalArgumentException(
                    "--save-blocks excludes --height, --su-id, --index, --submit and other networks than main");
        }
    }

    /// The options that make the same change as a client of a scenario.
    static BlockOptions of(ClientConfig client) {
        Submission change = client.submission();
        boolean mines = client.network().hasTrivialWork()
                && change.show().orElse(ImmutableList.of()).contains(Step.MINED);
        return new BlockOptions(
                /* peers= */ Optional.empty(),
                Optional.of(client.network()),
                OptionalInt.of(client.wantedHeight()),
                /* suId= */ Optional.empty(),
                /* modulo= */ OptionalInt.empty(),
                /* index= */ OptionalInt.empty(),
                change.tx(),
                change.output(),
                Optional.of(change.to()),
                mines,
                Submission.TRIES_MAX,
                /* noTamper= */ false,
                /* submit= */ true,
                /* yesOnMain= */ false,
                /* all= */ false,
                /* saveBlocks= */ false);
    }

    public OptionalInt wantedHeight() {
        if (saveBlocks) {
            return OptionalInt.of(MainBlocks.HEIGHT);
        }
        return suId.isPresent() ? OptionalInt.of((int) (suId.get() % modulo.orElse(ClientConfig.HEIGHTS))) : height;
    }

    /// The script that the output pays then.
    ///
    /// @throws IllegalArgumentException if the text is invalid
    public Script payee(BitcoinNetwork of) {
        return to.map(text -> Payee.parse(text, of)).orElse(Redirection.UNSPENDABLE);
    }

    /// Why the output that these options select cannot be changed in a block; empty if it can, or is not to be.
    Optional<String> obstacleIn(Block block) {
        if (noTamper) {
            return Optional.empty();
        }
        return Redirection.of(block, tx, output, Redirection.UNSPENDABLE)
                .obstacleIn(block)
                .map(reason -> "the block cannot be tampered with, because " + reason);
    }

    /// The scenario of a client that fetches the block. A client that submits keeps strictly to the order of the peers,
    /// so that their speed does not decide which of them gets the tampered block.
    ///
    /// @throws IllegalArgumentException if the height or a node is missing, or the block must not be submitted
    public String scenario() {
        BitcoinNetwork of = network.orElse(BitcoinNetwork.MAIN);
        int wanted =
                wantedHeight().orElseThrow(() -> new IllegalArgumentException("give either --height N or --su-id ID"));
        if (index.isPresent()) {
            throw new IllegalArgumentException("--index requires --offline FILE");
        } else if (peers.isEmpty() && submit) {
            throw new IllegalArgumentException(SUBMIT_NEEDS_NODE);
        } else if (peers.isEmpty() && of != BitcoinNetwork.MAIN) {
            throw new IllegalArgumentException(
                    "dsim knows no public nodes of " + of + ": give either HOST:PORT or --offline FILE");
        } else if (submit && !of.hasTrivialWork() && !yesOnMain) {
            throw new IllegalArgumentException(
                    "--submit sends an invalid block. For a test node, such as 'dsim serve bitcoin --extend', add --network regtest."
                            + " Nodes of " + of
                            + " may ban this host; to send the block to them anyway, add --yes-on-main");
        }
        String nodes = peers.orElse(DNS_SEEDS).stream()
                .map(peer -> "'" + address(peer, of).toString().replace("'", "''") + "'")
                .collect(Collectors.joining(", "));
        String steps = Stream.of(Step.values())
                .filter(step -> step != Step.ORIGINAL && (step != Step.MINED || mine))
                .map(Step::word)
                .collect(Collectors.joining(", "));
        return String.format(
                Locale.ROOT,
                """
                nodes:
                  client:
                    run: bitcoin-client
                    params:
                      network: %s
                      peers: [%s]
                      height: %d
                      tx: %s
                      output: %d
                      to: %s
                      show: [%s]
                      all-blocks: %b
                      side-by-side: %b
                """,
                of,
                nodes,
                wanted,
                tx.isPresent() ? tx.getAsInt() : "any",
                output,
                payee(of),
                submit ? steps : "",
                saveBlocks,
                !submit);
    }

    /// The arguments that select the same block and output again.
    ImmutableList<String> selection() {
        ImmutableList.Builder<String> words = ImmutableList.builder();
        network.ifPresent(it -> words.add("--network", it.toString()));
        wantedHeight().ifPresent(it -> words.add("--height", Integer.toString(it)));
        index.ifPresent(it -> words.add("--index", Integer.toString(it)));
        tx.ifPresent(it -> words.add("--tx", Integer.toString(it)));
        if (output != 0) {
            words.add("--output", Integer.toString(output));
        }
        return words.build();
    }

    /// A name or an IP address of either version, with or without a port.
    private static Address address(String peer, BitcoinNetwork of) {
        if (InetAddresses.isInetAddress(peer)) {
            return Address.of(peer, of.port());
        }
        return Address.parse(peer.indexOf(':') < 0 || peer.endsWith("]") ? peer + ":" + of.port() : peer);
    }
}
