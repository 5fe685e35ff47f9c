package dsim.reports.table;

import java.util.List;
import java.util.function.Predicate;

/// The header `0` that pandas writes above a series without a name.
///
/// When pandas saves an unnamed column, it writes `0` as the header. So dsim skips a `0` in the first line, provided
/// that the column is not sorted and contains no other `0`.
public final class SeriesHeader {

    private SeriesHeader() {}

    /// A text with a name in place of that header.
    ///
    /// @param isHeader decides by the lines below a first line `0` whether it is one
    public static String named(String text, Predicate<List<String>> isHeader) {
        if (!text.startsWith("0\n") && !text.startsWith("0\r")) {
            return text;
        }
        List<String> below =
                text.lines().skip(1).filter(line -> !line.isBlank()).toList();
        return !below.isEmpty() && isHeader.test(below) ? "(header 0)" + text.substring(1) : text;
    }
}
