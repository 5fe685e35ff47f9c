package dsim.scenarios.browser.jdk;

import java.util.LinkedList;

/// Replaces [java.util.concurrent.ConcurrentLinkedQueue]. A page has only one thread.
@SuppressWarnings("JdkObsolete") // the compiler's ArrayDeque does not work
public final class ConcurrentLinkedQueue<E> extends LinkedList<E> {

    private static final long serialVersionUID = 1;
}
