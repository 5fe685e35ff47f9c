package dsim.scenarios.schema;

import dsim.reports.table.CleanTable;
import java.lang.reflect.Method;
import java.util.Optional;

/// Converts a user's file to the [CleanTable] that a parameter takes, on the command line and in scenarios alike.
public final class TableReader {

    private final Method clean;

    private TableReader(Method clean) {
        this.clean = clean;
    }

    /// The reader for the type of a parameter; empty if the type is no table.
    public static Optional<TableReader> of(Class<?> type) {
        try {
            Method clean = type.getMethod("clean", String.class);
            return clean.getReturnType() == CleanTable.class ? Optional.of(new TableReader(clean)) : Optional.empty();
        } catch (NoSuchMethodException _) {
            return Optional.empty();
        }
    }

    /// Converts the text of a file.
    ///
    /// @throws IllegalArgumentException with the line and the cause, if the text is no such table
    public CleanTable read(String text) {
        return (CleanTable) ConfigSchema.invoked(clean, text);
    }
}
