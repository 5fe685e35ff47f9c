package dsim.scenarios.live.plan;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.BiMap;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import com.google.common.net.InetAddresses;
import dsim.actor.Address;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The file of `--addresses`, which has a line `NODE HOST:PORT` for each node that listens. Host names are replaced by
/// their IP addresses, because actors compare the listed addresses with the senders of messages.
public final class AddressFile {

    private static final int FIRST_EXAMPLE_PORT = 7001;
    private static final int QUOTED_MAX = 60;
    private static final Splitter WORDS = Splitter.on(CharMatcher.whitespace()).omitEmptyStrings();

    private final String name;
    private final ImmutableSet<String> nodes;
    private final BiMap<String, Address> addresses = HashBiMap.create();
    private final Map<String, Integer> lines = new LinkedHashMap<>();

    private AddressFile(String name, Scenario scenario) {
        this.name = name;
        this.nodes = nodes(scenario, _ -> true);
    }

    /// Reads a file, and looks up its host names.
    ///
    /// @throws IllegalArgumentException if the file is invalid; the message names the line
    public static AddressFile parse(String name, String text, Scenario scenario) {
        AddressFile file = new AddressFile(name, scenario);
        List<String> lines = text.lines().toList();
        for (int line = 1; line <= lines.size(); line++) {
            try {
                file.add(WORDS.splitToList(lines.get(line - 1).split("#", 2)[0]), line);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(file.place(line) + ": " + e.getMessage(), e);
            }
        }
        Set<String> missing = Sets.difference(nodes(scenario, LivePlan::listens), file.lines.keySet());
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException(name + " has no address for " + shortened(String.join(", ", missing))
                    + ". Add a line such as '" + missing.iterator().next()
                    + " HOST:PORT' for each node, or change the number of nodes with --nodes");
        }
        return file;
    }

    /// The lines of a file that places all nodes on this machine.
    public static ImmutableList<String> example(Scenario scenario) {
        return Streams.mapWithIndex(
                        nodes(scenario, LivePlan::listens).stream(),
                        (node, index) -> node + " 127.0.0.1:" + (FIRST_EXAMPLE_PORT + index))
                .collect(ImmutableList.toImmutableList());
    }

    /// The plan of the process that runs these nodes. Its counters begin at the time of its start.
    public LivePlan applyTo(LivePlan plan, ImmutableSet<String> local, Instant start) {
        boolean hasOthers = !local.containsAll(nodes);
        long processBase = hasOthers ? ChronoUnit.NANOS.between(Instant.EPOCH, start) : 0;
        Placement placement = new Placement(
                local, ImmutableMap.copyOf(Maps.transformValues(lines, this::place)), hasOthers, processBase);
        return new LivePlan(
                plan.name(),
                plan.definition(),
                ImmutableMap.copyOf(addresses),
                plan.isAsPlanned(),
                plan.hasNetwork(),
                Optional.of(placement));
    }

    private static ImmutableSet<String> nodes(Scenario scenario, Predicate<Group> isWanted) {
        return scenario.nodes(isWanted).map(Address::host).collect(ImmutableSet.toImmutableSet());
    }

    private String place(int line) {
        return name + ", line " + line;
    }

    private void add(List<String> words, int line) {
        if (words.isEmpty()) {
            return;
        } else if (words.size() != 2) {
            throw new IllegalArgumentException(
                    "expected NODE HOST:PORT, found '" + shortened(String.join(" ", words)) + "'");
        }
        String node = words.get(0);
        if (!nodes.contains(node)) {
            throw new IllegalArgumentException("the scenario has no node '" + shortened(node) + "'. Its nodes are "
                    + shortened(String.join(", ", nodes)) + "; --nodes changes their number");
        } else if (lines.containsKey(node)) {
            throw new IllegalArgumentException(
                    node + " already has an address in line " + lines.get(node) + ". Remove one of the lines");
        }
        Address address = resolved(Address.parse(words.get(1)));
        String other = addresses.inverse().get(address);
        if (other != null) {
            throw new IllegalArgumentException(address + " is already the address of " + other + " in line "
                    + lines.get(other) + ". Give each node its own port");
        }
        addresses.put(node, address);
        lines.put(node, line);
    }

    private static Address resolved(Address written) {
        InetAddress host;
        try {
            host = InetAddress.getByName(written.host());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(
                    "unknown host '" + shortened(written.host()) + "'. Check its spelling, or write its IP address", e);
        }
        if (host.isAnyLocalAddress() || host.isMulticastAddress() || written.port() == 0) {
            throw new IllegalArgumentException("the other nodes cannot reach a node at " + written
                    + ". Write the IP address of its machine, and a fixed port");
        }
        return Address.of(InetAddresses.toAddrString(host), written.port());
    }

    private static String shortened(String text) {
        return Ascii.truncate(text, QUOTED_MAX, "...");
    }
}
