package dsim.algorithms.bitcoin.protocol.client;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.BlockMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetBlocks;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetData;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetHeaders;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Headers;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Inv;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.NotFound;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Version;
import dsim.algorithms.bitcoin.protocol.InventoryItem;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Fetched;
import dsim.algorithms.bitcoin.validation.Coin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Fetches a block by its height: first the headers up to it, or lists of hashes from peers that send no headers, then
/// the block, then earlier blocks that contain the outputs it spends.
final class FetchBlock implements PeerTask {

    /// Number of earlier blocks per request; fewer if blocks are large.
    private static final int BATCH = 128;

    private static final int BATCH_BYTES = 4 << 20;

    /// Limit for the total size of earlier blocks.
    private static final long EARLIER_BYTES_MAX = 64 << 20;

    /// Number of blocks that a pruned node keeps at least (BIP 159).
    private static final int KEPT_BY_PRUNED = 288;

    private final Context<BitcoinMessage, BitcoinClient.Timer> context;
    private final ClientConfig config;
    private final PeerConnection connection;
    private final Consumer<Fetched> onFetched;
    private final BiConsumer<Failure, String> onFailure;
    private final HeaderChain chain;
    private final int wanted;

    private boolean servesWitnesses;
    private final BlockInventory lists = new BlockInventory();
    private boolean isListed;
    private boolean isLastAttempt;
    private Optional<Block> block = Optional.empty();
    private Optional<BlockHeader> previous = Optional.empty();
    private Optional<BlockHeader> next = Optional.empty();
    private final SpentOutputs spent = new SpentOutputs();
    private int searchedDownTo;
    private int outstanding;
    private long earlierBytes;
    private Duration searchBegan = Duration.ZERO;

    FetchBlock(
            Context<BitcoinMessage, BitcoinClient.Timer> context,
            ClientConfig config,
            PeerConnection connection,
            Consumer<Fetched> onFetched,
            BiConsumer<Failure, String> onFailure) {
        this.context = context;
        this.config = config;
        this.connection = connection;
        this.onFetched = onFetched;
        this.onFailure = onFailure;
        this.chain = new HeaderChain(config.network());
        this.wanted = config.wantedHeight();
        this.searchedDownTo = wanted;
    }

    @Override
    public void onVersion(Version theirs) {
        int height = theirs.startHeight();
        if (height < wanted) {
            endsAt(height);
        } else if (!theirs.offers(Version.SERVES_BLOCKS)
                && !(theirs.offers(Version.SERVES_LAST_BLOCKS) && height - wanted < KEPT_BY_PRUNED)) {
            connection.fail(
                    Failure.PRUNED,
                    theirs.offers(Version.SERVES_LAST_BLOCKS)
                            ? "it keeps only the last " + KEPT_BY_PRUNED + " blocks of " + height
                            : "it does not serve blocks");
        }
    }

    @Override
    public void start(Version theirs) {
        servesWitnesses = theirs.offers(Version.SERVES_WITNESSES);
        requestHeaders();
    }

    @Override
    public void onMessage(BitcoinMessage message) {
        if (message instanceof Headers headers) {
            onHeaders(headers.headers());
        } else if (message instanceof Inv inv) {
            onInv(inv.items());
        } else if (message instanceof BlockMessage it) {
            onBlock(it.block());
        } else if (message instanceof NotFound notFound) {
            onNotFound(notFound.items());
        }
    }

    @Override
    public void onTimeout(ClientTimer wait) {
        switch (wait) {
            case HEADERS_TIMEOUT -> fallBack("no headers within " + PeerConnection.seconds(config.headersWithin()));
            case INVENTORY_TIMEOUT -> {
                if (isListed && chain.height() >= wanted) {
                    requestBlock();
                } else if (isListed) {
                    endsAt(chain.height());
                } else {
                    connection.fail(
                            Failure.SILENT, "no answer to getheaders and getblocks from height " + chain.height());
                }
            }
            case BLOCK_TIMEOUT ->
                connection.fail(Failure.SILENT, "no block within " + PeerConnection.seconds(config.blockWithin()));
            case NEXT_BLOCK_TIMEOUT -> searchEarlier();
            case EARLIER_BLOCKS_TIMEOUT ->
                finish("no earlier blocks within " + PeerConnection.seconds(config.answerWithin()));
            default -> throw new AssertionError("unexpected timer: " + wait);
        }
    }

    @Override
    public void onDisconnect(DisconnectReason why) {
        if (connection.isWaiting(ClientTimer.NEXT_BLOCK_TIMEOUT)
                || connection.isWaiting(ClientTimer.EARLIER_BLOCKS_TIMEOUT)) {
            finish(PeerConnection.ended(why) + " during the search of earlier blocks");
        } else {
            String listing = isListed ? "getblocks" : "getheaders";
            String command = connection.isWaiting(ClientTimer.BLOCK_TIMEOUT) ? "getdata" : listing;
            String hint = connection.isWaiting(ClientTimer.BLOCK_TIMEOUT)
                    ? ", as nodes do for old blocks at their upload limit"
                    : "";
            connection.fail(Failure.DISCONNECTED, PeerConnection.ended(why) + " after " + command + hint);
        }
    }

    @Override
    public void onFailure(Failure failure, String sentence) {
        if (block.isPresent()) {
            report(sentence);
        } else {
            onFailure.accept(failure, sentence);
        }
    }

    // ---- finding the hash

    private void requestHeaders() {
        connection.send(new GetHeaders(PeerConnection.PROTOCOL, ImmutableList.of(chain.tip()), Hash256.ZERO));
        connection.await(ClientTimer.HEADERS_TIMEOUT, config.headersWithin());
    }

    /// Appends the received headers to the chain. Late headers count too, as long as no list of blocks has arrived.
    private void onHeaders(List<BlockHeader> headers) {
        boolean isLate = connection.isWaiting(ClientTimer.INVENTORY_TIMEOUT) && !isListed;
        if (!connection.isWaiting(ClientTimer.HEADERS_TIMEOUT) && !isLate) {
            return;
        } else if (headers.isEmpty()) {
            onNoHeaders(isLate);
            return;
        } else if (headers.size() <= Headers.ANNOUNCED_MAX
                && !headers.getFirst().previous().equals(chain.tip())) {
            return; // an announcement of new blocks, not the answer
        }
        for (BlockHeader header : headers) {
            if (chain.height() > wanted) {
                break;
            }
            Optional<String> error = chain.append(header);
            if (error.isPresent()) {
                connection.fail(Failure.INVALID_CHAIN, error.get());
                return;
            }
            if (chain.height() == wanted - 1) {
                previous = Optional.of(header);
            } else if (chain.height() == wanted + 1) {
                next = Optional.of(header);
            }
        }
        onChainExtended(headers.size() < Headers.LIMIT, this::requestHeaders);
    }

    private void onChainExtended(boolean isTip, Runnable requestMore) {
        context.emit(new ClientObservation.ChainKnown(connection.peer(), chain.height()));
        if (chain.height() > wanted || (chain.height() == wanted && isTip)) {
            requestBlock();
        } else {
            requestMore.run();
        }
    }

    private void onNoHeaders(boolean isLate) {
        if (chain.height() >= wanted) {
            requestBlock();
        } else if (chain.height() > 0) {
            endsAt(chain.height());
        } else if (!isLate) {
            fallBack("it sent no headers although its chain is longer");
        }
    }

    private void endsAt(int height) {
        connection.fail(Failure.TOO_SHORT, "its chain ends at height " + height + ", below " + wanted);
    }

    private void fallBack(String why) {
        context.emit(new ClientObservation.FellBackToGetBlocks(connection.peer(), why));
        requestList();
    }

    private void requestList() {
        connection.send(new GetBlocks(PeerConnection.PROTOCOL, ImmutableList.of(chain.tip()), Hash256.ZERO));
        connection.await(ClientTimer.INVENTORY_TIMEOUT, config.answerWithin());
    }

    private void onInv(List<InventoryItem> items) {
        if (connection.isWaiting(ClientTimer.INVENTORY_TIMEOUT)) {
            lists.add(items.stream()
                    .filter(InventoryItem::isBlock)
                    .map(InventoryItem::hash)
                    .toList());
            continueList();
        }
    }

    private void continueList() {
        ImmutableList<Hash256> hashes = lists.next(chain.tip());
        if (hashes.isEmpty()) {
            ImmutableList<Hash256> needed = lists.toRequest(chain.tip());
            if (!needed.isEmpty()) {
                connection.send(new GetData(
                        needed.stream().map(InventoryItem::block).collect(ImmutableList.toImmutableList())));
            }
            return;
        }
        hashes.stream().limit(wanted + 1L - chain.height()).forEach(chain::appendUnverified);
        isListed = true;
        onChainExtended(hashes.size() < Inv.BLOCKS_LIMIT, this::requestList);
    }

    // ---- the block

    private void requestBlock() {
        isLastAttempt = !mayHaveWitness();
        requestBlock(isLastAttempt ? InventoryItem.BLOCK : InventoryItem.WITNESS_BLOCK);
    }

    private boolean mayHaveWitness() {
        return servesWitnesses && wanted >= config.network().rules().segwit();
    }

    private void requestBlock(int type) {
        connection.send(new GetData(ImmutableList.of(new InventoryItem(type, chain.hashAt(wanted)))));
        connection.await(ClientTimer.BLOCK_TIMEOUT, config.blockWithin());
    }

    private void onBlock(Block received) {
        if (lists.add(received.header())) {
            if (connection.isWaiting(ClientTimer.INVENTORY_TIMEOUT)) {
                continueList();
            }
        } else if (connection.isWaiting(ClientTimer.BLOCK_TIMEOUT)) {
            onWantedBlock(received);
        } else if (connection.isWaiting(ClientTimer.NEXT_BLOCK_TIMEOUT)) {
            if (received.hash().equals(chain.hashAt(wanted + 1))
                    && received.header().previous().equals(chain.hashAt(wanted))) {
                next = Optional.of(received.header());
            }
            searchEarlier();
        } else if (connection.isWaiting(ClientTimer.EARLIER_BLOCKS_TIMEOUT)) {
            onEarlierBlock(received);
        }
    }

    private void onWantedBlock(Block received) {
        Optional<String> error = errorIn(received);
        if (error.isPresent()) {
            connection.fail(Failure.WRONG_BLOCK, error.get());
            return;
        }
        block = Optional.of(received);
        spent.wantedBy(received);
        if (next.isEmpty() && chain.height() > wanted) {
            connection.send(new GetData(ImmutableList.of(InventoryItem.block(chain.hashAt(wanted + 1)))));
            connection.await(ClientTimer.NEXT_BLOCK_TIMEOUT, config.answerWithin());
        } else {
            searchEarlier();
        }
    }

    /// Returns the reason why `received` cannot be the requested block, as far as that shows without the spent outputs.
    private Optional<String> errorIn(Block received) {
        Hash256 asked = chain.hashAt(wanted);
        Hash256 root = received.merkleTree().root();
        if (!received.hash().equals(asked)) {
            return Optional.of("it sent block " + received.hash() + " instead of " + asked);
        } else if (!received.header().merkleRoot().equals(root)) {
            return Optional.of("the transactions have the merkle root " + root + ", but the header contains "
                    + received.header().merkleRoot());
        } else if (received.merkleTree().isAmbiguous()) {
            return Optional.of("the block contains duplicate transactions (CVE-2012-2459)");
        } else if (!chain.isLinked() && !received.header().hasProofOfWork()) {
            return Optional.of("the block has no proof of work");
        } else if (wanted > 0 && !received.header().previous().equals(chain.hashAt(wanted - 1))) {
            return Optional.of("the block does not link to the previous block of its list");
        }
        return Optional.empty();
    }

    private void onNotFound(List<InventoryItem> items) {
        boolean isWanted =
                items.stream().anyMatch(item -> item.hash().equals(chain.hashAt(Math.min(wanted, chain.height()))));
        if (connection.isWaiting(ClientTimer.BLOCK_TIMEOUT) && isWanted) {
            if (isLastAttempt) {
                connection.fail(Failure.NOT_FOUND, "it does not have block " + chain.hashAt(wanted));
            } else { // the peer may not know witness blocks
                isLastAttempt = true;
                requestBlock(InventoryItem.BLOCK);
            }
        } else if (connection.isWaiting(ClientTimer.NEXT_BLOCK_TIMEOUT)) {
            searchEarlier();
        } else if (connection.isWaiting(ClientTimer.EARLIER_BLOCKS_TIMEOUT)) {
            finish("the peer does not have an earlier block");
        }
    }

    // ---- finding the spent outputs

    private void searchEarlier() {
        searchBegan = context.uptime();
        continueSearch();
    }

    private void continueSearch() {
        int searched = wanted - searchedDownTo;
        if (hasEnough()) {
            finish("");
        } else if (searchedDownTo <= 1) {
            finish("no earlier block contains the others");
        } else if (config.earlierBlocks() == 0) {
            finish("earlier blocks are not searched");
        } else if (searched >= config.earlierBlocks()) {
            finish("the search stopped after " + searched + " earlier blocks");
        } else if (earlierBytes > EARLIER_BYTES_MAX) {
            finish("the search stopped after " + (earlierBytes >> 20) + " MiB of earlier blocks");
        } else if (context.uptime().minus(searchBegan).compareTo(config.blockWithin()) > 0) {
            finish("the search stopped after " + PeerConnection.seconds(config.blockWithin()));
        } else {
            int batch = Math.min(BATCH, 1 + BATCH_BYTES / block.orElseThrow().size());
            requestEarlierBlocks(Math.min(batch, Math.min(searchedDownTo - 1, config.earlierBlocks() - searched)));
        }
    }

    private boolean hasEnough() {
        return spent.areAllFound() && !config.allBlocks();
    }

    private void requestEarlierBlocks(int count) {
        ImmutableList.Builder<InventoryItem> items = ImmutableList.builder();
        for (int i = 1; i <= count; i++) {
            items.add(InventoryItem.block(chain.hashAt(searchedDownTo - i)));
        }
        outstanding = count;
        connection.send(new GetData(items.build()));
        connection.await(ClientTimer.EARLIER_BLOCKS_TIMEOUT, config.answerWithin());
    }

    /// Searches the next earlier block for the spent outputs. Peers answer in the order of the request, and the
    /// transaction id proves the content of an output.
    private void onEarlierBlock(Block received) {
        int height = searchedDownTo - 1;
        if (!received.hash().equals(chain.hashAt(height))) {
            return;
        }
        searchedDownTo = height;
        earlierBytes += received.size();
        spent.search(received, height);
        outstanding--;
        if (outstanding == 0 || hasEnough() || earlierBytes > EARLIER_BYTES_MAX) {
            continueSearch();
        } else {
            connection.await(ClientTimer.EARLIER_BLOCKS_TIMEOUT, config.answerWithin());
        }
    }

    private void finish(String limit) {
        connection.close();
        report(limit);
    }

    private void report(String limit) {
        ImmutableMap<OutPoint, Coin> found = spent.found();
        onFetched.accept(new Fetched(
                connection.peer(),
                wanted,
                block.orElseThrow(),
                chain.isLinked(),
                previous,
                chain.medianTimeBefore(wanted),
                next,
                found,
                spent.wanted(),
                wanted - searchedDownTo,
                spent.areAllFound() ? "" : limit));
    }
}
