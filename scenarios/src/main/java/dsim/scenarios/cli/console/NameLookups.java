package dsim.scenarios.cli.console;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import dsim.actor.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Looks up host names side by side, so that a silent name server does not hold up the other names.
public final class NameLookups {

    private static final int AT_ONCE = 8;

    /// How long the other names may take once the first address is known.
    private static final Duration GRACE = Duration.ofSeconds(1);

    private NameLookups() {}

    /// The addresses of all peers, in order and each once. A name is replaced only if it has several IP addresses.
    /// Names whose lookup is too slow come last, so that the run can still try them.
    public static ImmutableList<Address> everyAddress(List<Address> peers) {
        return everyAddress(peers, Endpoint::ips);
    }

    static ImmutableList<Address> everyAddress(List<Address> peers, Function<Address, List<Address>> resolver) {
        ExecutorService threads = Executors.newFixedThreadPool(
                AT_ONCE, new ThreadFactoryBuilder().setDaemon(true).build());
        Map<Address, CompletableFuture<List<Address>>> lookups = new LinkedHashMap<>();
        CompletableFuture<Boolean> firstAddress = new CompletableFuture<>();
        for (Address peer : peers) {
            lookups.put(
                    peer,
                    CompletableFuture.supplyAsync(
                            () -> {
                                List<Address> ips = resolver.apply(peer);
                                if (!ips.isEmpty()) {
                                    firstAddress.complete(true);
                                }
                                return ips;
                            },
                            threads));
        }
        threads.shutdown();
        CompletableFuture<Void> allDone =
                CompletableFuture.allOf(lookups.values().toArray(CompletableFuture<?>[]::new));
        CompletableFuture.anyOf(allDone, firstAddress).join();
        allDone.thenApply(_ -> true)
                .completeOnTimeout(false, GRACE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        return answeredFirst(lookups);
    }

    private static ImmutableList<Address> answeredFirst(Map<Address, CompletableFuture<List<Address>>> lookups) {
        ImmutableSet.Builder<Address> answered = ImmutableSet.builder();
        List<Address> slow = new ArrayList<>();
        lookups.forEach((peer, lookup) -> {
            if (lookup.isDone()) {
                answered.addAll(lookup.join().size() > 1 ? lookup.join() : List.of(peer));
            } else {
                slow.add(peer);
            }
        });
        return answered.addAll(slow).build().asList();
    }
}
