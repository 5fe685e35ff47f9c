package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.chord.protocol.ChordMessage.Body.FindOwner;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Found;
import dsim.algorithms.chord.protocol.ChordMessage.Body.GetNeighbours;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Neighbours;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// An iterative lookup: asks members that are closer and closer to an identifier, until one knows the owner. A member
/// that does not answer is replaced by the next best one.
final class Search {

    private static final int HOPS_MAX = 500;

    private final IdSpace space;
    private final Calls calls;
    private final Peer self;
    private final BigInteger id;
    private final Consumer<LookupResult> onResult;
    private final List<Peer> known = new ArrayList<>();
    private final Set<Peer> asked = new HashSet<>();
    private final List<Peer> path = new ArrayList<>();
    private int timeouts;

    Search(IdSpace space, Calls calls, Peer self, BigInteger id, Consumer<LookupResult> onResult) {
        this.space = space;
        this.calls = calls;
        this.self = self;
        this.id = id;
        this.onResult = onResult;
    }

    /// Goes on with what a member knows, beginning with the searching member itself.
    void next(Found found) {
        known.addAll(found.closer());
        confirm(found.owners());
    }

    private void askClosest() {
        Comparator<Peer> order = space.closestTo(id);
        Peer closest = null;
        for (Peer peer : known) {
            if ((closest == null || order.compare(peer, closest) < 0) && !asked.contains(peer)) {
                closest = peer;
            }
        }
        if (closest == null || path.size() + timeouts > HOPS_MAX) {
            end(ImmutableList.of());
            return;
        }
        Peer next = closest;
        asked.add(next);
        calls.ask(
                self,
                next,
                new FindOwner(id),
                answer -> {
                    path.add(next);
                    next((Found) answer);
                },
                () -> {
                    timeouts++;
                    askClosest();
                });
    }

    private void end(ImmutableList<Peer> owners) {
        onResult.accept(new LookupResult(owners, ImmutableList.copyOf(path), timeouts));
    }

    /// The owner is the first of these that is alive, unless it knows a member between the identifier and itself.
    private void confirm(ImmutableList<Peer> owners) {
        if (owners.isEmpty()) {
            askClosest();
        } else if (owners.getFirst().equals(self)) {
            end(owners);
        } else {
            Peer owner = owners.getFirst();
            asked.add(owner);
            calls.ask(
                    self,
                    owner,
                    new GetNeighbours(),
                    answer -> ((Neighbours) answer)
                            .predecessor()
                            .filter(peer -> !space.isWithin(id, peer.id(), owner.id()) && !asked.contains(peer))
                            .ifPresentOrElse(
                                    closer -> confirm(ImmutableList.<Peer>builder()
                                            .add(closer)
                                            .addAll(owners)
                                            .build()),
                                    () -> end(owners)),
                    () -> {
                        timeouts++;
                        confirm(owners.subList(1, owners.size()));
                    });
        }
    }
}
