package dsim.scenarios.program.python;

import com.google.common.collect.ImmutableList;
import com.sun.management.OperatingSystemMXBean;
import dsim.document.Numbers;
import dsim.node.Behaviour;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.process.Launcher;
import dsim.scenarios.program.process.ProgramNode;
import dsim.sim.socket.ProgramException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;

/// The values of `PYTHONHASHSEED` for the processes of one run. They decide the order of sets of strings.
///
/// A process inherits its hash seed from its fork server, so each hash seed costs a server. All runs therefore use the
/// same small numbers, and the seed of a run only shuffles them.
final class HashSeeds {

    /// The seed of a run draws the hash seed for `hash: shared` from so many values.
    private static final int SHARED = 4;

    /// So many hash seeds take turns: among all processes in old editions, and otherwise among restarted processes.
    private static final int ROTATING = 8;

    /// The memory of a fork server together with one small node.
    private static final long MEBIBYTES_PER_SERVER = 18;

    private final int shared;
    private final ImmutableList<Integer> own;
    private int starts;

    /// Draws the hash seeds of a run.
    ///
    /// @throws ProgramException if their fork servers cannot fit into this machine's memory
    HashSeeds(Seed seed, List<ProgramNode> nodes) {
        int nodesWithOwnSeed =
                (int) nodes.stream().filter(HashSeeds::hasOwnSeed).count();
        if (nodesWithOwnSeed > ROTATING) {
            requireMemory(
                    nodesWithOwnSeed,
                    ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                            .getTotalMemorySize());
        }
        Rng random = new Rng(StreamKey.of(seed, "hash seed"));
        shared = 1 + random.below(SHARED);
        own = random.shuffled(IntStream.rangeClosed(1, Math.max(ROTATING, nodesWithOwnSeed + 1))
                .filter(hashSeed -> hashSeed != shared)
                .boxed()
                .toList());
    }

    private static boolean hasOwnSeed(ProgramNode node) {
        return node.config().hash() == ProgramSettings.Hash.OWN
                && node.config().edition().has(Behaviour.HASH_SEED_PER_NODE);
    }

    /// The hash seed of the groups with `hash: shared`.
    int shared() {
        return shared;
    }

    /// The hash seed of a process that starts now.
    int next(Launcher.Start start) {
        if (!hasOwnSeed(start.node())) {
            return 1 + (shared - 1 + start.hashNumber()) % ROTATING;
        }
        int number = starts++;
        return number < own.size() ? own.get(number) : own.size() + 2 + number % ROTATING;
    }

    /// A quarter of the memory must remain for dsim and the operating system.
    static void requireMemory(int nodesWithOwnSeed, long totalBytes) {
        long needed = nodesWithOwnSeed * MEBIBYTES_PER_SERVER;
        long usable = (totalBytes >> 20) * 3 / 4;
        if (needed > usable) {
            throw new ProgramException(Numbers.counted(nodesWithOwnSeed, "Python node")
                    + " with their own hash seeds need about " + Numbers.grouped(needed)
                    + " MiB of memory, but this machine can spare only " + Numbers.grouped(usable)
                    + " MiB. Use fewer nodes, or give their group 'hash: shared'. With 'hash: shared', all nodes order"
                    + " a set of strings alike, which real processes do not");
        }
    }
}
