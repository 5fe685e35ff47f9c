package dsim.document;

/// A part of a report.
public sealed interface Section
        permits Answer,
                Facts,
                Paragraphs,
                Listing,
                Table,
                Chart,
                Timeline,
                SpaceTime,
                RingDiagram,
                GraphDiagram,
                BoxDiagram,
                ArrowDiagram {

    /// The name of this section in JSON, unique within the report and stable across versions, such as `checks`. Empty:
    /// the section is not in JSON; but facts with an empty key become members of the report's object itself.
    default String key() {
        return "";
    }

    /// Returns the heading of this section. Facts and paragraphs may do without one; other sections without one are not
    /// shown to people.
    String title();
}
