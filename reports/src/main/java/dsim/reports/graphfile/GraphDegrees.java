package dsim.reports.graphfile;

import dsim.reports.stats.Tally;

/**
 * The degrees of a user's graph: for each node, the number of other nodes that it has a link with.
 *
 * @param summary what was read, merged and left out
 */
public record GraphDegrees(Tally tally, String summary) {}
