/// A report as plain immutable records: verdict, facts, paragraphs, tables, charts and commands to run next. Knows
/// neither algorithms nor hosts nor formats; `dsim.reports.print` prints a document as text, HTML, JSON or CSV.
@NullMarked
package dsim.document;

import org.jspecify.annotations.NullMarked;
