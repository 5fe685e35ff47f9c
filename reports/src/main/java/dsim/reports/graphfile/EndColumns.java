package dsim.reports.graphfile;

/// The two columns of a table that contain the ends of its edges. Columns count from 0.
record EndColumns(int source, int target) {}
