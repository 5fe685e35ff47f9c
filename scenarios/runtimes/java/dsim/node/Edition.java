package dsim.node;

/**
 * The key {@code edition} of the node's group. The behaviour that a program sees changes only with the edition, so that old records replay.
 */
public final class Edition {

    private static long number;

    private Edition() {}

    public static void start(long edition) {
        number = edition;
    }

    public static boolean has(Behaviour behaviour) {
        return behaviour.isIn(number);
    }
}
