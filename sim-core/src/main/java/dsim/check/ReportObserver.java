package dsim.check;

import com.google.common.collect.ImmutableList;
import dsim.document.Section;
import dsim.trace.TraceSink;

/**
 * Observes one run and adds sections to its report, such as a table of elections.
 *
 * <p>Register it with the method {@code report} of {@code Algorithm.Builder}. It sees the events of the run, and at the end returns its
 * sections, such as a table from {@code Table.titled}. Each section has a key, which is its name in JSON and stays the same across
 * versions.
 */
public interface ReportObserver extends TraceSink {

    /** The sections, at the end of the run. Keys have to differ from the keys of the other sections of a report. */
    ImmutableList<Section> sections();
}
