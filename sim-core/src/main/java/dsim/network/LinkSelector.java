package dsim.network;

import com.google.common.collect.ImmutableList;

/// Selects links, that is directed pairs of different nodes, for a rule or a fault.
public sealed interface LinkSelector {

    /// Whether the link from one node to another is selected. Never true for a node and itself.
    boolean contains(int from, int to);

    /// The sets that determine the selection. Nodes in the same sets have the same selected links.
    ImmutableList<NodeSet> sets();

    /// The links from one set to another.
    static LinkSelector oneWay(NodeSet from, NodeSet to) {
        return new OneWay(from, to);
    }

    /// The links between two sets, in both directions.
    static LinkSelector between(NodeSet some, NodeSet others) {
        return new Between(some, others);
    }

    /// The links between different blocks, for a partition. Nodes in no block reach all others.
    ///
    /// @param blocks at least two, disjoint
    /// @throws IllegalArgumentException if they are not
    static LinkSelector across(ImmutableList<NodeSet> blocks) {
        return new Across(blocks);
    }

    /// A text that is unique for the selected links. The random numbers of a fault depend on it.
    @Override
    String toString();

    /// The links from one set of nodes to another.
    record OneWay(NodeSet from, NodeSet to) implements LinkSelector {

        @Override
        public boolean contains(int sender, int receiver) {
            return sender != receiver && from.contains(sender) && to.contains(receiver);
        }

        @Override
        public ImmutableList<NodeSet> sets() {
            return ImmutableList.of(from, to);
        }

        @Override
        public String toString() {
            return "from " + from + " to " + to;
        }
    }

    /// The links between two sets of nodes, in both directions.
    record Between(NodeSet some, NodeSet others) implements LinkSelector {

        @Override
        public boolean contains(int from, int to) {
            return from != to
                    && ((some.contains(from) && others.contains(to)) || (some.contains(to) && others.contains(from)));
        }

        @Override
        public ImmutableList<NodeSet> sets() {
            return ImmutableList.of(some, others);
        }

        @Override
        public String toString() {
            return "between " + some + " and " + others;
        }
    }

    /// The links between nodes of different blocks.
    record Across(ImmutableList<NodeSet> blocks) implements LinkSelector {

        public Across {
            if (blocks.size() < 2) {
                throw new IllegalArgumentException("a partition needs at least 2 blocks, not " + blocks.size());
            }
            for (int i = 0; i < blocks.size(); i++) {
                for (int j = 0; j < i; j++) {
                    if (blocks.get(i).intersects(blocks.get(j))) {
                        throw new IllegalArgumentException("the blocks of a partition must be disjoint: "
                                + blocks.get(j) + " and " + blocks.get(i));
                    }
                }
            }
        }

        @Override
        public boolean contains(int from, int to) {
            int here = blockOf(from);
            int there = blockOf(to);
            return here != there && here >= 0 && there >= 0;
        }

        private int blockOf(int node) {
            int block = blocks.size() - 1;
            while (block >= 0 && !blocks.get(block).contains(node)) {
                block--;
            }
            return block;
        }

        @Override
        public ImmutableList<NodeSet> sets() {
            return blocks;
        }

        @Override
        public String toString() {
            return "across " + blocks;
        }
    }
}
