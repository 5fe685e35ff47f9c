package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Fetched;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Performed;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Carries out the requests of clients: finds the owner of a key, and asks it.
final class ClientRequests {

    interface Lookup {

        void search(BigInteger id, Consumer<LookupResult> onResult);
    }

    private final IdSpace space;
    private final boolean separatesKeys;
    private final Calls calls;
    /// The sender that the requests to owners name.
    private final Peer self;

    private final Lookup lookup;

    /// The identifier of a key, where it is not the hash.
    private final Function<String, Optional<BigInteger>> givenId;

    ClientRequests(IdSpace space, Calls calls, Peer self, Lookup lookup) {
        this(space, calls, self, lookup, _ -> Optional.empty(), false);
    }

    ClientRequests(ChordConfig config, Calls calls, Peer self, Lookup lookup) {
        this(config.format().space(), calls, self, lookup, config.placement()::idOf, config.separatesKeys());
    }

    private ClientRequests(
            IdSpace space,
            Calls calls,
            Peer self,
            Lookup lookup,
            Function<String, Optional<BigInteger>> givenId,
            boolean separatesKeys) {
        this.givenId = givenId;
        this.space = space;
        this.separatesKeys = separatesKeys;
        this.calls = calls;
        this.self = self;
        this.lookup = lookup;
    }

    /// Carries out a request, and calls back with the answer.
    void perform(Action action, Consumer<Performed> onAnswer) {
        switch (action) {
            case Action.Put put ->
                store(
                        put.entries().stream()
                                .map(entry -> new Entry(
                                        space.cut(givenId.apply(entry.key()).orElse(entry.id())),
                                        entry.key(),
                                        entry.value()))
                                .sorted(Comparator.comparing(Entry::id))
                                .collect(ImmutableList.toImmutableList()),
                        onAnswer);
            case Action.Get(String key) -> lookup.search(idOf(key), found -> fetch(found, key, 0, onAnswer));
            case Action.Remove(String key) -> remove(key, onAnswer);
            case Action.Lookup wanted ->
                lookup.search(
                        idOf(wanted.key()),
                        found -> onAnswer.accept(answer(found, !found.owners().isEmpty(), Optional.empty())));
        }
    }

    private void remove(String key, Consumer<Performed> onAnswer) {
        BigInteger id = idOf(key);
        lookup.search(
                id, found -> ask(found, separatesKeys ? new Body.DeleteKey(id, key) : new Body.Delete(id), onAnswer));
    }

    private BigInteger idOf(String key) {
        return givenId.apply(key).map(space::cut).orElseGet(() -> space.hash(key));
    }

    /// Stores entries in the order of their identifiers: all up to the owner of the first one belong to it as well.
    private void store(ImmutableList<Entry> entries, Consumer<Performed> onAnswer) {
        BigInteger first = entries.getFirst().id();
        lookup.search(first, found -> {
            BigInteger reach = found.owner()
                    .map(owner -> space.distance(first, owner.id()))
                    .orElse(BigInteger.ZERO);
            ImmutableList<Entry> owned = entries.stream()
                    .takeWhile(entry -> entry.id().subtract(first).compareTo(reach) <= 0)
                    .collect(ImmutableList.toImmutableList());
            ask(found, new Body.Store(owned), stored -> {
                if (stored.isOk() && owned.size() < entries.size()) {
                    store(entries.subList(owned.size(), entries.size()), onAnswer);
                } else {
                    onAnswer.accept(stored);
                }
            });
        });
    }

    /// Asks the owner, and then its successors: an owner may be new, and have no copy yet.
    private void fetch(LookupResult found, String key, int index, Consumer<Performed> onAnswer) {
        ImmutableList<Peer> owners = found.owners();
        LookupResult rest = new LookupResult(
                owners.subList(Math.min(index, owners.size()), owners.size()), found.path(), found.timeouts());
        read(rest, key, fetched -> {
            if (fetched.isOk() && fetched.value().isEmpty() && rest.owners().size() > 1) {
                fetch(found, key, index + 1, onAnswer);
            } else {
                onAnswer.accept(new Performed(
                        index > 0 || fetched.isOk(),
                        fetched.value().filter(value -> !value.isEmpty()), // else it was removed
                        found.owner(),
                        fetched.path(),
                        fetched.timeouts()));
            }
        });
    }

    /// Asks for the identifier of a key, and then for the key itself if the entry belongs to another key.
    private void read(LookupResult found, String key, Consumer<Performed> onAnswer) {
        BigInteger id = idOf(key);
        ask(
                found,
                new Body.Fetch(id),
                entry -> {
                    if (separatesKeys
                            && entry.filter(other -> !other.key().equals(key) && !other.isRemovalOfAnyKey())
                                    .isPresent()) {
                        ask(found, new Body.FetchKey(id, key), onAnswer);
                    } else {
                        onAnswer.accept(answer(found, true, entry.map(Entry::value)));
                    }
                },
                onAnswer);
    }

    private void ask(LookupResult found, Body question, Consumer<Performed> onAnswer) {
        ask(found, question, entry -> onAnswer.accept(answer(found, true, entry.map(Entry::value))), onAnswer);
    }

    private void ask(
            LookupResult found, Body question, Consumer<Optional<Entry>> onDone, Consumer<Performed> onFailure) {
        Runnable fail = () -> onFailure.accept(answer(found, false, Optional.empty()));
        found.owner()
                .ifPresentOrElse(
                        owner -> calls.ask(
                                self,
                                owner,
                                question,
                                done -> onDone.accept(
                                        done instanceof Fetched fetched ? fetched.entry() : Optional.empty()),
                                fail),
                        fail);
    }

    private static Performed answer(LookupResult found, boolean isOk, Optional<ImmutableMap<String, String>> value) {
        return new Performed(isOk, value, found.owner(), found.path(), found.timeouts());
    }
}
