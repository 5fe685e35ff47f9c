package dsim.node;

import static dsim.node.Hook.Place.ENTRY;
import static dsim.node.Hook.Place.RESULT;
import static dsim.node.Hook.Place.RETURN;
import static java.util.Objects.requireNonNull;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Identity hashes, and the order of {@code Set.of} and {@code Map.of}, from edition 4. A hash follows from the seed, the name of
 * the object's class and a counter for that name. So it does not depend on the objects that the JDK hashes to load classes.
 *
 * <p>With {@code -XX:hashCode=2}, the JVM gives each object the hash 1. This class then replaces it in the header of the object.
 */
public final class Identities {

    private static final int UNASSIGNED = 1;
    private static final long HASH_MASK = Integer.MAX_VALUE;

    /** The lowest bits of a header, and their value while the JVM has no lock on the object. */
    private static final long LOCK_MASK = 3;

    private static final long UNLOCKED = 1;

    private static final String LAMBDA = "$$Lambda";

    private static final Map<String, int[]> COUNTERS = new HashMap<>();
    private static final Map<String, String> LAMBDAS = new HashMap<>();

    /** 0 while the JVM boots. */
    private static long seed;

    private static int shift;
    private static long salt;

    private Identities() {}

    /** Processes with the same seed for the order iterate over immutable sets and maps alike. */
    public static void start(long processSeed, long orderSeed) {
        seed = processSeed;
        salt = Entropy.mix(orderSeed) >>> Integer.SIZE;
        COUNTERS.clear();
    }

    /** Replaces {@code ImmutableCollections.SALT32L}. */
    public static long iterationSalt() {
        return salt;
    }

    /** Replaces {@code ImmutableCollections.REVERSE}. */
    public static boolean iteratesBackwards() {
        return (salt & 1) == 0;
    }

    /** Called with each result of {@code hashCode} and {@code identityHashCode}. */
    public static int resolve(Object object, int hash) {
        return hash == UNASSIGNED ? assign(object) : hash;
    }

    /** Replaces {@code System::identityHashCode}. */
    public static int identityOf(Object object) {
        return resolve(object, System.identityHashCode(object));
    }

    /** Replaces {@code Object::hashCode}. */
    public static int hashOf(Object object) {
        return Objects.hashCode(requireNonNull(object));
    }

    /** The JVM locks these objects itself at times, and a header cannot change meanwhile. */
    @Hook(
            at = RETURN,
            of = {"java/lang/Thread.<init>", "java/lang/ClassLoader.<init>"},
            withThis = true,
            firstEdition = 4)
    public static void afterCreating(Object object) {
        if ((seed != 0 && !AgentThreads.isCalling())
                || object instanceof ClassLoader) { // the first thread is older than the constants of Unsafe
            identityOf(object);
        }
    }

    /** A proxy forwards {@code hashCode} by reflection, whose result is not resolved. */
    @Hook(at = ENTRY, of = "java/lang/reflect/Method.invoke", withThis = true, firstEdition = 4)
    public static void beforeInvoking(Method method, @Nullable Object receiver) {
        if (receiver != null && method.getName().equals("hashCode")) {
            identityOf(receiver);
        }
    }

    /** The name of a lambda's class ends with a count of all lambdas, and an address. It gets a count for its host class instead. */
    @Hook(
            at = RESULT,
            of = "java/lang/Class.getName",
            in = {"java/lang/Class", Hook.PROGRAMS},
            firstEdition = 4)
    public static String stableName(String name) {
        int end = name.indexOf('/') < 0 ? -1 : name.indexOf(LAMBDA);
        if (end < 0) {
            return name;
        } else if (!LAMBDAS.containsKey(name)) {
            String host = name.substring(0, end + LAMBDA.length());
            LAMBDAS.put(name, host + "$" + count(host) + "/0x0");
        }
        return requireNonNull(LAMBDAS.get(name));
    }

    /** An object whose header lacks the JVM's hash has computed the number 1 itself. */
    private static int assign(Object object) {
        Unsafe memory = Unsafe.getUnsafe();
        if (shift == 0) {
            shift = findShift();
        }
        long header = memory.getLong(object, 0);
        if ((header & LOCK_MASK) != UNLOCKED || (header >>> shift & HASH_MASK) != UNASSIGNED) {
            return UNASSIGNED;
        }
        int hash = (int) Math.max(UNASSIGNED + 1, Entropy.mix(keyOf(object)) & HASH_MASK);
        memory.putLong(object, 0, (header & ~(HASH_MASK << shift)) | (long) hash << shift);
        return hash;
    }

    /** The place of the hash in a header differs between releases. The lowest byte has the lock and the age. */
    private static int findShift() {
        Object sample = new Object();
        long hash = System.identityHashCode(sample);
        return Long.numberOfTrailingZeros((Unsafe.getUnsafe().getLong(sample, 0) & ~0xffL) / hash);
    }

    /** The JDK may hash its classes, constants and modules at any time, also before the seed is known. So their names decide. */
    private static long keyOf(Object object) {
        if (object instanceof Class<?> type) {
            return keyOf(type, "");
        } else if (object instanceof Enum<?> constant) {
            return keyOf(constant.getDeclaringClass(), constant.name());
        } else if (object instanceof Module module) {
            return keyOf(Module.class, String.valueOf(module.getName()));
        }
        String name = nameOf(object.getClass());
        return Entropy.mix(~seed + name.hashCode()) + count(name);
    }

    private static int count(String name) {
        int[] counter = COUNTERS.get(name);
        if (counter == null) {
            counter = new int[1];
            COUNTERS.put(name, counter);
        }
        return counter[0]++;
    }

    private static long keyOf(Class<?> type, String member) {
        boolean isOfProgram = seed != 0 && !type.getModule().isNamed();
        return Entropy.mix((isOfProgram ? seed : 0) + hashOfName(nameOf(type))) + hashOfName(member);
    }

    /**
     * The value of {@code name.hashCode()}. JDK 25 hashes classes early while it boots. That method would then initialize
     * {@code ArraysSupport} too soon, after which no string outside Latin-1 could be hashed.
     */
    private static int hashOfName(String name) {
        int hash = 0;
        for (int i = 0; i < name.length(); i++) {
            hash = 31 * hash + name.charAt(i);
        }
        return hash;
    }

    /** The name of a class, without the parts that vary between runs: the address of a hidden class and the running number of a lambda. */
    private static String nameOf(Class<?> type) {
        String name = type.getName();
        int address = name.indexOf('/');
        int lambda = address < 0 ? -1 : name.indexOf(LAMBDA);
        return address < 0 ? name : name.substring(0, lambda < 0 ? address : lambda + 1);
    }
}
