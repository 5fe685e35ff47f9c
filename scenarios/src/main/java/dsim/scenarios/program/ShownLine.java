package dsim.scenarios.program;

import com.google.common.base.Ascii;
import dsim.document.Numbers;

/// Shortens the lines that programs print.
public final class ShownLine {
    private static final String PADDING = "\0\0\0\0";

    private ShownLine() {}

    /// The beginning of a long line. Digests depend on this form.
    static String truncated(String line) {
        int max = ProgramObservation.Output.SHOWN_MAX;
        return line.codePointCount(0, line.length()) > max ? Ascii.truncate(line, max, "...") : line;
    }

    /// Replaces each series of four or more zero bytes by its length.
    public static String folded(String line) {
        StringBuilder folded = new StringBuilder();
        int end = 0;
        for (int begin = line.indexOf(PADDING); begin >= 0; begin = line.indexOf(PADDING, end)) {
            folded.append(line.substring(end, begin));
            end = begin;
            while (end < line.length() && line.charAt(end) == 0) {
                end++;
            }
            folded.append('<').append(Numbers.counted(end - begin, "zero byte")).append('>');
        }
        return folded + line.substring(end);
    }
}
