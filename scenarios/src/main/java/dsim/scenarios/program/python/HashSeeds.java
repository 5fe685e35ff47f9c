package dsim.scenarios.program.python;

import com.google.common.collect.ImmutableList;
import dsim.node.Behaviour;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.program.Language;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.process.Launcher;
import dsim.scenarios.program.process.ProgramNode;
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

    private final int shared;
    private final ImmutableList<Integer> own;
    private int starts;

    /// Draws the hash seeds of a run.
    ///
    /// @throws dsim.sim.socket.ProgramException if their fork servers cannot fit into this machine's memory
    HashSeeds(Seed seed, List<ProgramNode> nodes) {
        int nodesWithOwnSeed = countOwn(nodes);
        if (nodesWithOwnSeed > ROTATING) {
            HashMemory.requireOneRun(nodesWithOwnSeed, HashMemory.totalBytes());
        }
        Rng random = new Rng(StreamKey.of(seed, "hash seed"));
        shared = 1 + random.below(SHARED);
        own = random.shuffled(IntStream.rangeClosed(1, Math.max(ROTATING, nodesWithOwnSeed + 1))
                .filter(hashSeed -> hashSeed != shared)
                .boxed()
                .toList());
    }

    /// The number of Python nodes that have a hash seed of their own.
    static int countOwn(List<ProgramNode> nodes) {
        return (int) nodes.stream().filter(node -> hasOwnSeed(node.config())).count();
    }

    static boolean hasOwnSeed(ProgramSettings program) {
        return program.language() == Language.PYTHON
                && program.hash() == ProgramSettings.Hash.OWN
                && program.edition().has(Behaviour.HASH_SEED_PER_NODE);
    }

    /// The hash seed of the groups with `hash: shared`.
    int shared() {
        return shared;
    }

    /// The hash seed of a process that starts now.
    int next(Launcher.Start start) {
        if (!hasOwnSeed(start.node().config())) {
            return 1 + (shared - 1 + start.hashNumber()) % ROTATING;
        }
        int number = starts++;
        return number < own.size() ? own.get(number) : own.size() + 2 + number % ROTATING;
    }
}
