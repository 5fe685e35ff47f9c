package dsim.scenarios.program.python;

import com.sun.management.OperatingSystemMXBean;
import dsim.document.Numbers;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.process.ProgramNode;
import dsim.sim.socket.ProgramException;
import java.lang.management.ManagementFactory;

/// The memory that Python nodes with `hash: own` need. Each of these nodes has a fork server, which all runs share, and
/// a process in each of the parallel runs.
public final class HashMemory {

    private static final long MEBIBYTES_PER_SERVER = 10;

    /// The memory of one small node.
    private static final long MEBIBYTES_PER_PROCESS = 8;

    private HashMemory() {}

    /// The most parallel runs of a scenario that fit into this machine's memory, but at least 1.
    public static int jobsMax(Scenario scenario) {
        int nodes = HashSeeds.countOwn(ProgramNode.all(scenario));
        return nodes == 0 ? Integer.MAX_VALUE : Math.max(1, jobsMax(nodes, totalBytes()));
    }

    static int jobsMax(int nodes, long totalBytes) {
        long perNode = usableMebibytes(totalBytes) / nodes;
        return Math.clamp((perNode - MEBIBYTES_PER_SERVER) / MEBIBYTES_PER_PROCESS, 0, Integer.MAX_VALUE);
    }

    /// Whether one run still fits into so much memory after a group of the scenario has got further nodes.
    public static boolean fits(Scenario scenario, Group group, int addedNodes, long totalBytes) {
        boolean isCostly =
                group.program().config() instanceof ProgramSettings settings && HashSeeds.hasOwnSeed(settings);
        return !isCostly || jobsMax(HashSeeds.countOwn(ProgramNode.all(scenario)) + addedNodes, totalBytes) > 0;
    }

    /// The memory of this machine.
    public static long totalBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    /// A quarter of the memory must remain for dsim and the operating system.
    private static long usableMebibytes(long totalBytes) {
        return (totalBytes >> 20) * 3 / 4;
    }

    /// Throws a [ProgramException] if not even one run fits.
    static void requireOneRun(int nodes, long totalBytes) {
        if (jobsMax(nodes, totalBytes) == 0) {
            throw new ProgramException(Numbers.counted(nodes, "Python node")
                    + " with their own hash seeds need about "
                    + Numbers.grouped(nodes * (MEBIBYTES_PER_SERVER + MEBIBYTES_PER_PROCESS))
                    + " MiB of memory, but this machine can spare only " + Numbers.grouped(usableMebibytes(totalBytes))
                    + " MiB. Use fewer nodes, or give their group 'hash: shared'. With 'hash: shared', all nodes order"
                    + " a set of strings alike, which real processes do not");
        }
    }
}
