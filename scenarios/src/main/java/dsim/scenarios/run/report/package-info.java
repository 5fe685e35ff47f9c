/// Turns the result of a simulated or live run into a document.
///
/// Start reading at `RunReport`, whose parts are `RunAnswer`, `RunCharts` and the classes named `Report...`. `RunStory`
/// tells the faults and the changes of roles.
@NullMarked
package dsim.scenarios.run.report;

import org.jspecify.annotations.NullMarked;
