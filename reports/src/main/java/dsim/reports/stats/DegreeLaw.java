package dsim.reports.stats;

/// The degree distribution of a growing graph in the limit of many nodes.
@FunctionalInterface
public interface DegreeLaw {

    /// The share of nodes with at least this degree.
    double survival(long degree);
}
