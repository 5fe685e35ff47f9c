package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.document.Section;
import dsim.trace.TraceSink;

/// Observes one run and adds sections to its report, such as a table of elections.
public interface ReportObserver extends TraceSink {

    /// The sections, at the end of the run. Keys have to differ from the keys of the other sections of a report.
    ImmutableList<Section> sections();

    /// The evidence behind the sections. If dsim doubts it, the report gives the doubt in their place. Internal: may
    /// change in any release.
    default ImmutableSet<Basis> restsOn() {
        return ImmutableSet.of();
    }
}
