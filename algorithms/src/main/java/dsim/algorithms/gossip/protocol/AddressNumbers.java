package dsim.algorithms.gossip.protocol;

import dsim.actor.Address;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Numbers addresses from 0 in the order of their first use. Addresses with an {@link Address#index} need no hash lookup. */
public final class AddressNumbers {

    private static final int NONE = -1;

    private final List<Address> addresses = new ArrayList<>();
    private final Map<Address, Integer> numbers = new HashMap<>();
    private int[] byIndex = {};

    /** The number of an address, or -1. */
    public int find(Address address) {
        int index = address.index();
        if (index >= 0 && index < byIndex.length) {
            int number = byIndex[index];
            if (number != NONE && addresses.get(number).equals(address)) {
                return number;
            }
        }
        return numbers.getOrDefault(address, NONE);
    }

    /** The number of an address; the next free one if it is new. */
    public int of(Address address) {
        int found = find(address);
        if (found != NONE) {
            return found;
        }
        int number = addresses.size();
        addresses.add(address);
        numbers.put(address, number);
        mark(address.index(), number);
        return number;
    }

    /** The address that got a number. */
    public Address address(int number) {
        return addresses.get(number);
    }

    /** Makes another address the same as the one with this number. */
    public void alias(Address address, int number) {
        numbers.put(address, number);
    }

    private void mark(int index, int number) {
        if (index >= byIndex.length) {
            int before = byIndex.length;
            byIndex = Arrays.copyOf(byIndex, Math.max(index + 1, 2 * before));
            Arrays.fill(byIndex, before, byIndex.length, NONE);
        }
        if (index >= 0) {
            byIndex[index] = number;
        }
    }
}
