package dsim.scenarios.program;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.reports.table.Cells;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The placeholders of a command line whose value the seed draws for each node, such as `{height:1..500}`. If a
/// placeholder has several ranges, as in `{height:170|1..500}`, the nodes take the ranges in turn.
public final class DrawnNumbers {

    private static final String RANGE = "[0-9]{1,18}(?:\\.\\.[0-9]{1,18})?";

    /// Without the two dots of a range, the braces are text, such as `{size:5}`.
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{([a-z][\\w-]*):(?=[0-9|]*\\.)(" + RANGE + "(?:\\|" + RANGE + "){0,99})\\}");

    /// Tables may write 1291 as 1291.0 or 1291,00. Three digits after a separator mean thousands in some countries, but
    /// not in others.
    private static final Pattern WHOLE_NUMBER = Pattern.compile("([0-9]+)(?:[.,](?:0{1,2}|0{4,}))?");

    private DrawnNumbers() {}

    /// The command line with the numbers of one node.
    ///
    /// @param number the number in the node's name
    /// @throws IllegalArgumentException if the node's range is reversed
    public static Template drawn(Template command, Seed seed, String node, int number) {
        return new Template(PLACEHOLDER.matcher(command.text()).replaceAll(found -> {
            List<String> ranges = Splitter.on('|').splitToList(found.group(2));
            List<String> ends = Splitter.on("..").splitToList(ranges.get((number - 1) % ranges.size()));
            long low = Long.parseLong(ends.getFirst());
            long high = Long.parseLong(ends.getLast());
            checkArgument(low <= high, "a range of %s is reversed: write %s..%s", found.group(), high, low);
            StreamKey key = StreamKey.of(seed, "placeholder").with(node).with(found.group(1));
            return String.valueOf(new Rng(key).between(low, high));
        }));
    }

    /// Replaces each placeholder that has a cell of the same name, in any letter case.
    ///
    /// @throws IllegalArgumentException if that cell is not clearly a whole number
    public static String given(String command, Map<String, String> cells) {
        return PLACEHOLDER
                .matcher(command)
                .replaceAll(found -> cells.entrySet().stream()
                        .filter(cell -> Ascii.equalsIgnoreCase(cell.getKey(), found.group(1)))
                        .map(cell -> wholeNumber(cell.getKey(), cell.getValue()))
                        .findFirst()
                        .orElse(found.group()));
    }

    /// Whether a command line has a placeholder of this name, in any letter case.
    public static boolean has(String command, String name) {
        return PLACEHOLDER.matcher(command).results().anyMatch(found -> Ascii.equalsIgnoreCase(name, found.group(1)));
    }

    private static String wholeNumber(String column, String cell) {
        StringBuilder ascii = new StringBuilder(); // East Asian keyboards type full-width digits
        cell.chars()
                .forEach(each -> ascii.append(
                        Character.isDigit(each) ? Character.forDigit(Character.digit(each, 10), 10) : (char) each));
        Matcher number = WHOLE_NUMBER.matcher(ascii);
        checkArgument(
                number.matches(),
                "the column '%s' contains %s. Write a whole number with digits only, or leave the cell empty to let dsim draw a number",
                column,
                Cells.shown(cell));
        return number.group(1);
    }
}
