/// Draws charts, timelines and rings as SVG, for light and dark mode, with text alternatives. Equal values give equal
/// bytes.
@NullMarked
package dsim.reports.chart;

import org.jspecify.annotations.NullMarked;
