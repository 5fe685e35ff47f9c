package dsim.reports.table;

import java.util.Optional;

/// The options that the user has given for reading a table.
///
/// @param hasColumns whether an option implies several columns
public record TableOptions(boolean hasColumns, Optional<DecimalMark> decimal) {}
