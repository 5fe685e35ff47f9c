package dsim.scenarios.cli.console;

import java.util.Arrays;
import java.util.Locale;
import picocli.CommandLine.TypeConversionException;

/// The format in which the events of a run are printed.
public enum LogFormat {

    /// Readable columns.
    COLUMNS,
    /// One JSON object per line.
    JSON,
    /// No event log.
    OFF;

    /// The word on the command line, which completion offers.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Parses the argument of `--log`.
    public static LogFormat parse(String text) {
        return Arrays.stream(values())
                .filter(format -> format.toString().equals(text))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("'" + text + "' is not one of columns, json and off"));
    }
}
