package dsim.algorithms.gossip.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// The state of a registration with a quorum of seeds: the open requests and the pages received. A seed that does not
/// answer is replaced by the next one, cyclically.
final class Registration {

    private final ImmutableList<Address> order;
    private final int quorum;
    private final int tries;
    private final Map<Address, Request> open = new LinkedHashMap<>();
    private final Set<Address> answered = new LinkedHashSet<>();
    private final KnownPeers known = new KnownPeers();
    private int next;

    private static final class Request {
        private int attempts;
        private final IntSet pages = new IntSet();
    }

    /// A registration without requests.
    ///
    /// @param order all seeds, the preferred ones first
    /// @param quorum number of lists wanted, at most the number of seeds
    /// @param tries number of requests to a seed before another one replaces it
    Registration(ImmutableList<Address> order, int quorum, int tries) {
        this.order = order;
        this.quorum = quorum;
        this.tries = tries;
    }

    /// Removes the seeds that have not answered any request, and returns their number.
    int giveUp() {
        int before = open.size();
        open.values().removeIf(request -> request.attempts == tries);
        return before - open.size();
    }

    /// The seeds to ask now: those that have not answered, and replacements for those given up.
    ImmutableList<Address> nextRound() {
        for (int i = 0; i < order.size() && open.size() + answered.size() < quorum; i++) {
            Address seed = order.get(next);
            next = (next + 1) % order.size();
            if (!answered.contains(seed)) {
                open.putIfAbsent(seed, new Request());
            }
        }
        open.values().forEach(request -> request.attempts++);
        return ImmutableList.copyOf(open.keySet());
    }

    /// Adds a page. Unexpected and duplicate pages are ignored.
    void add(Address seed, PeerList page) {
        Request request = open.get(seed);
        if (request == null || !request.pages.add(page.page())) {
            return;
        }
        known.unite(page.peers());
        if (request.pages.size() >= page.pages()) {
            open.remove(seed);
            answered.add(seed);
        }
    }

    boolean isComplete() {
        return answered.size() >= quorum;
    }

    /// The seeds whose lists are complete, in the order of their answers.
    ImmutableList<Address> answered() {
        return ImmutableList.copyOf(answered);
    }

    /// The union of the lists received.
    KnownPeers known() {
        return known;
    }
}
