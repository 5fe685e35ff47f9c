package dsim.node;

import static dsim.node.Hook.Place.BODY;
import static dsim.node.Hook.Place.RESULT;

import java.lang.management.MemoryUsage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes the management beans report an idle machine, and a JVM that neither collects nor compiles. It applies from edition 4. */
public final class Beans {

    private static final String JVM = "sun/management/VMManagementImpl.";
    private static final String POOL = "sun/management/MemoryPoolImpl.";
    private static final String THREADS = "sun/management/ThreadImpl.";
    private static final String SYSTEM = "com/sun/management/internal/OperatingSystemImpl.";

    private static final long MACHINE_BYTES = 8L << 30;
    private static final long POOL_BYTES = 1 << 20;

    private static List<String> options = new ArrayList<>();

    private Beans() {}

    /** Takes the options that the user has given the JVM. */
    public static void start(List<String> givenOptions) {
        options = givenOptions;
    }

    /** Lets the runtime use the classes of {@code java.management}. */
    static void readManagement() {
        Beans.class
                .getModule()
                .addReads(ModuleLayer.boot().findModule("java.management").orElseThrow());
    }

    @Hook(at = BODY, of = JVM + "getVmArguments0", firstEdition = 4)
    public static String[] options() {
        return options.toArray(new String[0]);
    }

    @Hook(
            at = BODY,
            of = {
                JVM + "getUnloadedClassCount",
                JVM + "getTotalCompileTime",
                "sun/management/GarbageCollectorImpl.getCollectionCount",
                "sun/management/GarbageCollectorImpl.getCollectionTime",
                THREADS + "getThreadAllocatedMemory0",
                THREADS + "getTotalThreadAllocatedMemory",
                SYSTEM + "getTotalSwapSpaceSize0",
                SYSTEM + "getFreeSwapSpaceSize0"
            },
            firstEdition = 4)
    public static long none() {
        return 0;
    }

    /** The JVM would call listeners from a thread of its own. */
    @Hook(
            at = BODY,
            of = {
                POOL + "setUsageThreshold0",
                POOL + "setCollectionThreshold0",
                "com/sun/management/internal/GarbageCollectorExtImpl.setNotificationEnabled"
            },
            firstEdition = 4)
    public static void neverNotify() {}

    /** There is no last collection, no container and no limit of one. */
    @Hook(
            at = BODY,
            of = {"com/sun/management/internal/GcInfoBuilder.getLastGcInfo", "jdk/internal/platform/Container.metrics"},
            firstEdition = 4)
    public static @Nullable Object nothing() {
        return null;
    }

    @Hook(at = BODY, of = JVM + "getTotalClassCount", firstEdition = 4)
    public static long classes() {
        return 2000;
    }

    @Hook(
            at = BODY,
            of = {
                "sun/management/BaseOperatingSystemImpl.getSystemLoadAverage",
                SYSTEM + "getCpuLoad0",
                SYSTEM + "getProcessCpuLoad0"
            },
            firstEdition = 4)
    public static double load() {
        return 0.01;
    }

    @Hook(at = BODY, of = SYSTEM + "getTotalMemorySize0", firstEdition = 4)
    public static long machineMemory() {
        return MACHINE_BYTES;
    }

    @Hook(
            at = BODY,
            of = {SYSTEM + "getFreeMemorySize0", SYSTEM + "getCommittedVirtualMemorySize"},
            firstEdition = 4)
    public static long halfOfMachineMemory() {
        return MACHINE_BYTES / 2;
    }

    @Hook(at = BODY, of = SYSTEM + "getMaxFileDescriptorCount0", firstEdition = 4)
    public static long descriptorsMax() {
        return 4096;
    }

    @Hook(at = BODY, of = SYSTEM + "getOpenFileDescriptorCount0", firstEdition = 4)
    public static long descriptors() {
        return 16;
    }

    @Hook(at = BODY, of = SYSTEM + "getProcessCpuTime0", firstEdition = 4)
    public static long processorNanos() {
        return Clock.processorNanos();
    }

    @Hook(
            at = BODY,
            of = {THREADS + "getThreadTotalCpuTime1", THREADS + "getThreadUserCpuTime1"},
            firstEdition = 4)
    public static void processorNanosOfThreads(long[] ids, long[] result) {
        Arrays.fill(result, Clock.processorNanos());
    }

    @Hook(at = BODY, of = THREADS + "getThreadAllocatedMemory1", firstEdition = 4)
    public static void allocatedByThreads(long[] ids, long[] result) {
        Arrays.fill(result, 0);
    }

    /** The heap is as {@code Runtime} reports it. */
    @Hook(at = BODY, of = "sun/management/MemoryImpl.getMemoryUsage0", firstEdition = 4)
    public static MemoryUsage usage(boolean isHeap) {
        readManagement();
        long total = Memory.totalMemory();
        return new MemoryUsage(
                total,
                total - Memory.freeMemory(),
                total,
                isHeap ? Runtime.getRuntime().maxMemory() : -1);
    }

    @Hook(
            at = RESULT,
            of = {POOL + "getUsage0", POOL + "getPeakUsage0", POOL + "getCollectionUsage0"},
            firstEdition = 4)
    public static @Nullable MemoryUsage usageOfPool(@Nullable MemoryUsage real) {
        readManagement();
        return real == null
                ? null
                : new MemoryUsage(
                        POOL_BYTES,
                        POOL_BYTES / 2,
                        POOL_BYTES,
                        real.getMax() < 0 ? -1 : Math.max(POOL_BYTES, real.getMax()));
    }
}
