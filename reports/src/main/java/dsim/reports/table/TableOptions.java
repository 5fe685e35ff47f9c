package dsim.reports.table;

import java.util.Optional;

/**
 * What the user has said about a table.
 *
 * @param hasColumns whether an option implies several columns
 */
public record TableOptions(boolean hasColumns, Optional<DecimalMark> decimal) {

    public static final TableOptions NONE = new TableOptions(false, Optional.empty());
}
