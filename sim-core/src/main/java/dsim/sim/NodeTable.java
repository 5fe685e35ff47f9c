package dsim.sim;

import dsim.actor.Address;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The nodes of a run, by index and by address.
final class NodeTable {

    private final Address[] addresses;
    private final SimNode[] nodes;
    private @Nullable AddressIndex byAddress;

    /// A table for nodes with these addresses; [#set] fills it.
    NodeTable(List<Address> addresses) {
        this.addresses = new Address[addresses.size()];
        this.nodes = new SimNode[addresses.size()];
        for (int index = 0; index < nodes.length; index++) {
            Address address = addresses.get(index);
            this.addresses[index] = address.index() == index ? address : address.withIndex(index);
        }
    }

    void set(int index, SimNode node) {
        nodes[index] = node;
    }

    int size() {
        return nodes.length;
    }

    SimNode get(int index) {
        return nodes[index];
    }

    Address address(int index) {
        return addresses[index];
    }

    /// The index of the node with an address, or -1. Fastest for addresses that carry their index.
    int indexOf(Address address) {
        int index = address.index();
        if (index >= 0 && index < addresses.length && addresses[index].equals(address)) {
            return index;
        }
        if (byAddress == null) {
            byAddress = new AddressIndex(addresses);
        }
        return byAddress.indexOf(address);
    }

    /// The node with an address.
    ///
    /// @throws IllegalArgumentException if there is none
    SimNode get(Address address) {
        int index = indexOf(address);
        if (index < 0) {
            throw new IllegalArgumentException("no node " + address);
        }
        return nodes[index];
    }

    /// Whether a node has this host name, with any port.
    boolean hasHost(String host) {
        return Arrays.stream(addresses).anyMatch(address -> address.host().equals(host));
    }

    /// A hash table from addresses to node indexes, with open addressing.
    private static final class AddressIndex {

        private static final int EMPTY = -1;

        private final Address[] addresses;
        private final int[] table;

        /// Indexes the addresses by their position.
        ///
        /// @throws IllegalArgumentException if two are equal
        AddressIndex(Address[] addresses) {
            this.addresses = addresses;
            this.table = new int[Integer.highestOneBit(Math.max(4, addresses.length)) << 2];
            Arrays.fill(table, EMPTY);
            for (int index = 0; index < addresses.length; index++) {
                int slot = slot(addresses[index]);
                if (table[slot] != EMPTY) {
                    throw new IllegalArgumentException("two nodes have the address " + addresses[index]);
                }
                table[slot] = index;
            }
        }

        private int slot(Address address) {
            int slot = (int) (address.key() >>> 7) & table.length - 1;
            while (table[slot] != EMPTY && !addresses[table[slot]].equals(address)) {
                slot = slot + 1 & table.length - 1;
            }
            return slot;
        }

        /// The index of an address, or -1.
        int indexOf(Address address) {
            return table[slot(address)];
        }
    }
}
