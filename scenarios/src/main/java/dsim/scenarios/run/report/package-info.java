/**
 * Turns the result of a simulated or live run into a document.
 *
 * <p>Start reading at {@code RunReport}, whose parts are {@code RunAnswer}, {@code RunCharts} and the classes named
 * {@code Report...}. {@code RunStory} tells the faults and the changes of roles.
 */
@NullMarked
package dsim.scenarios.run.report;

import org.jspecify.annotations.NullMarked;
