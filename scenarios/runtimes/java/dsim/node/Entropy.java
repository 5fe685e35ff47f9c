package dsim.node;

import static dsim.node.Hook.Place.BODY;
import static dsim.node.Hook.Place.CALL;
import static dsim.node.Hook.Place.RESULT;

/** Takes chance away from the operating system. */
public final class Entropy {

    /** Up to edition 3, identity hashes are one counter. It is advanced beyond what booting needs, and then by the seed. */
    private static final int FIRST_HASH = 1 << 13;

    /** Two streams of SplitMix64, so that what a program draws does not change its schedule. */
    private static long choices;

    private static long draws;
    private static int processId;

    private Entropy() {}

    public static void start(long seed) {
        choices = mix(seed);
        draws = mix(~seed);
        if (Edition.has(Behaviour.SEEDED_IDENTITY_HASHES)) {
            return;
        }
        processId = 1000 + choice(30_000);
        int first = FIRST_HASH + choice(1 << 15);
        int hash = 0;
        while (hash < first) {
            hash = System.identityHashCode(new Object());
        }
    }

    /** From edition 4, dsim numbers the processes. */
    public static void setProcessId(int id) {
        processId = id;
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
