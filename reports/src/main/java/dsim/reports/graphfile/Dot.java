package dsim.reports.graphfile;

import java.util.ArrayList;
import java.util.List;

/// Reads the first graph of a file in Graphviz's language DOT. Attributes and ports are skipped.
final class Dot {

    private static final int DEPTH_MAX = 500;

    private final DotTokens tokens;
    private final DegreeCounter graph;

    /// The numbers of the nodes that the current statement of the graph has named so far, also in its subgraphs.
    private final List<Integer> named = new ArrayList<>();

    private Dot(String text, DegreeCounter graph) {
        this.tokens = new DotTokens(text);
        this.graph = graph;
    }

    static void read(String text, DegreeCounter graph) {
        new Dot(text, graph).readFile();
    }

    private void readFile() {
        tokens.skip("strict");
        boolean isDirected = tokens.is("digraph");
        tokens.expect(isDirected ? "digraph" : "graph");
        graph.directed(isDirected);
        readBlock(0);
        tokens.skip(";");
        if (tokens.is("strict") || tokens.is("graph") || tokens.is("digraph")) {
            graph.remark("all but the first graph left out");
        } else if (!tokens.isAtEnd()) {
            refuseEarlyEnd();
        }
    }

    /// Other text may follow the graph. But edges and a closing brace show that a stray brace has ended it too early.
    private void refuseEarlyEnd() {
        IllegalArgumentException error = tokens.error();
        boolean hasEdge = false;
        while (!tokens.isAtEnd()) {
            if (tokens.skipEdge()) {
                hasEdge = true;
            } else if (hasEdge && tokens.is("}")) {
                throw error;
            } else {
                tokens.advance();
            }
        }
    }

    /// Reads an optional name, and statements in braces. Commas may separate them, as in `{b, c}`, but not beside
    /// edges: `a -- b, c` would lose the edge to c.
    private void readBlock(int depth) {
        if (depth > DEPTH_MAX) {
            throw new IllegalArgumentException("invalid DOT: its brackets are nested too deeply");
        } else if (tokens.isName()) {
            tokens.name();
        }
        tokens.expect("{");
        boolean hasEdge = false;
        boolean hasComma = false;
        while (!tokens.skip("}")) {
            if (!tokens.skip(";")) {
                hasEdge |= readStatement(depth);
            }
            hasComma |= tokens.is(",");
            if (hasComma && hasEdge) {
                throw tokens.error();
            }
            tokens.skip(",");
            if (depth == 0) {
                named.clear();
            }
        }
    }

    /// Reads a statement, and says whether it was an edge.
    private boolean readStatement(int depth) {
        if (tokens.skip("graph") || tokens.skip("node") || tokens.skip("edge")) {
            if (!tokens.is("[")) {
                throw tokens.error();
            }
            skipAttributes();
            return false;
        }
        int sources = named.size();
        if (isAtSubgraph()) {
            readSubgraph(depth);
        } else {
            String name = tokens.name();
            if (tokens.skip("=")) { // a setting, such as rank=same
                tokens.name();
                return false;
            }
            addNode(name);
        }
        return readEdges(sources, depth);
    }

    /// Reads the rest of a statement whose first nodes begin at an index of [#named]. Says whether it had edges.
    private boolean readEdges(int first, int depth) {
        int sources = first;
        boolean isEdge = false;
        while (tokens.skipEdge()) {
            isEdge = true;
            int targets = named.size();
            if (isAtSubgraph()) {
                readSubgraph(depth);
            } else {
                addNode(tokens.name());
            }
            for (int source = sources; source < targets; source++) {
                for (int target = targets; target < named.size(); target++) {
                    graph.link(named.get(source), named.get(target));
                }
            }
            sources = targets;
        }
        skipAttributes();
        return isEdge;
    }

    private boolean isAtSubgraph() {
        return tokens.is("subgraph") || tokens.is("{");
    }

    private void readSubgraph(int depth) {
        tokens.skip("subgraph");
        readBlock(depth + 1);
    }

    /// Adds a node whose name has just been read, and skips its port.
    private void addNode(String name) {
        named.add(graph.node(name));
        while (tokens.skip(":")) {
            tokens.name();
        }
    }

    private void skipAttributes() {
        while (tokens.skip("[")) {
            while (!tokens.skip("]")) {
                if (!tokens.skip("=") && !tokens.skip(",") && !tokens.skip(";")) {
                    tokens.name();
                }
            }
        }
    }
}
