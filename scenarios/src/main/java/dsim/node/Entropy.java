package dsim.node;

import static dsim.node.Hook.Place.BODY;
import static dsim.node.Hook.Place.CALL;
import static dsim.node.Hook.Place.ENTRY;
import static dsim.node.Hook.Place.RESULT;

import java.util.ArrayList;
import java.util.List;

/** Takes chance away from the operating system and the garbage collector. */
public final class Entropy {

    /** Identity hashes are a counter, by {@code -XX:hashCode=3}. It is advanced beyond what booting needs, and then by the seed. */
    private static final int FIRST_HASH = 1 << 13;

    private static final long HEAP_BYTES = 256 << 20;

    private static final List<Object> REFERENTS = new ArrayList<>();

    /** Two streams of SplitMix64, so that what a program draws does not change its schedule. */
    private static long choices;

    private static long draws;
    private static int processId;

    private Entropy() {}

    public static void start(long seed) {
        choices = mix(seed);
        draws = mix(~seed);
        processId = 1000 + choice(30_000);
        int first = FIRST_HASH + choice(1 << 15);
        int hash = 0;
        while (hash < first) {
            hash = System.identityHashCode(new Object());
        }
    }

    static long mix(long state) {
        long bits = (state ^ state >>> 30) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ bits >>> 27) * 0x94d049bb133111ebL;
        return bits ^ bits >>> 31;
    }

    /** A number from 0, below a bound, for a decision of the runtime. */
    static int choice(int bound) {
        choices += 0x9e3779b97f4a7c15L;
        return Math.floorMod(mix(choices), bound);
    }

    /** The generators of the library take their seeds from the clock. */
    @Hook(
            at = CALL,
            of = "java/lang/System.nanoTime",
            in = {"java/util/Random", "java/util/concurrent/ThreadLocalRandom", "jdk/internal/util/random/RandomSupport"
            })
    public static long draw() {
        draws += 0x9e3779b97f4a7c15L;
        return mix(draws);
    }

    @Hook(
            at = BODY,
            of = {
                "sun/security/provider/NativePRNG$RandomIO.implNextBytes",
                "sun/security/provider/SeedGenerator.generateSeed"
            })
    public static void fill(byte[] bytes) {
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) draw();
        }
    }

    @Hook(at = BODY, of = "sun/security/provider/NativePRNG$RandomIO.implGenerateSeed")
    public static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        fill(bytes);
        return bytes;
    }

    /** The JDK would hash the properties, the temporary directory and the network interfaces. */
    @Hook(at = BODY, of = "sun/security/provider/SeedGenerator.getSystemEntropy")
    public static byte[] systemEntropy() {
        return bytes(20);
    }

    /** The JDK would write the seed to {@code /dev/random}. */
    @Hook(at = BODY, of = "sun/security/provider/NativePRNG$RandomIO.implSetSeed")
    public static void ignoreSeed() {}

    /** Weak and soft references are never cleared. */
    @Hook(at = ENTRY, of = "java/lang/ref/Reference.<init>(Ljava/lang/Object;Ljava/lang/ref/ReferenceQueue;")
    public static void keep(Object referent) {
        REFERENTS.add(referent);
    }

    @Hook(at = BODY, of = "sun/rmi/transport/GC.maxObjectInspectionAge")
    public static long millisSinceCollection() {
        return 0;
    }

    @Hook(at = BODY, of = "java/lang/Runtime.totalMemory")
    public static long totalMemory() {
        return HEAP_BYTES;
    }

    @Hook(at = BODY, of = "java/lang/Runtime.freeMemory")
    public static long freeMemory() {
        return HEAP_BYTES / 2;
    }

    @Hook(at = BODY, of = "sun/management/VMManagementImpl.getProcessId")
    public static int processId() {
        return processId;
    }

    @Hook(at = BODY, of = "java/lang/ProcessHandleImpl.getCurrentPid0")
    public static long longProcessId() {
        return processId;
    }

    /** The time at which a process has started: 0 if that is unknown, and -1 if there is no such process. */
    @Hook(at = BODY, of = "java/lang/ProcessHandleImpl.isAlive0")
    public static long startOfProcess(long id) {
        return id == processId ? 0 : -1;
    }

    /** For {@code toString}: the name of a lambda's class ends with a count of all lambdas, and an address. */
    @Hook(at = RESULT, of = "java/lang/Class.getName", in = "java/lang/Object")
    public static String withoutAddress(String className) {
        int address = className.indexOf('/');
        return address < 0 ? className : className.substring(0, address).replaceFirst("\\$[0-9]+$", "");
    }
}
