/// Prints a [dsim.document.Document] as text, HTML, JSON, CSV or Markdown. Equal documents give equal bytes.
///
/// A printer knows no algorithm and computes no result. Text from users or from the network is escaped for its format,
/// so it stays text.
@NullMarked
package dsim.reports.print;

import org.jspecify.annotations.NullMarked;
