package dsim.algorithms.arbitrage.live;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.network.DropReason;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.HashSet;
import java.util.Set;

/// Counts the messages that have come from the host of a feed, but could not be read. Their quotes may have closed a
/// cycle. A feed may publish from any port, and junk from other hosts says nothing about the feed.
final class UnreadMessages implements TraceSink {

    /// Junk with forged senders must not fill the memory.
    private static final int HOSTS_MAX = 1000;

    /// The hosts from which readable messages have come.
    private final Set<String> feeds = new HashSet<>();

    private final Multiset<String> unread = HashMultiset.create();
    private int inFile;

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER && feeds.size() < HOSTS_MAX) {
            feeds.add(host(event.peer()));
        } else if (event.kind() == TraceEvent.Kind.DROP && event.reason().equals(DropReason.MALFORMED.toString())) {
            String host = host(event.node()); // the node of a drop is the sender
            if (feeds.contains(host) || unread.elementSet().size() < HOSTS_MAX) {
                unread.add(host);
            }
        }
    }

    /// A live event has the whole address of another program as its host.
    private static String host(Address sender) {
        String address = sender.host();
        int colon = address.lastIndexOf(':');
        return colon < 0 ? address : address.substring(0, colon);
    }

    /// Adds the entries of a file of the feed that are no messages.
    void addFromFile(int entries) {
        inFile += entries;
    }

    int count() {
        return inFile + feeds.stream().mapToInt(unread::count).sum();
    }
}
