package dsim.scenarios.browser.jdk;

import java.util.Collection;
import java.util.LinkedList;

/// Replaces [java.util.ArrayDeque], whose `removeIf` fails in the compiler's library.
@SuppressWarnings("JdkObsolete") // the other one does not work
public final class ArrayDeque<E> extends LinkedList<E> {

    private static final long serialVersionUID = 1;

    public ArrayDeque() {}

    public ArrayDeque(int capacity) {}

    public ArrayDeque(Collection<? extends E> elements) {
        super(elements);
    }
}
