package dsim.scenarios.program.process;

import com.google.common.collect.Range;
import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Splits a printed list of neighbours, such as {@code [('127.0.0.1', 6001), ('127.0.0.1', 6002)]}, into a value for each. */
final class NeighbourList {

    /** A host or a port, in a value such as {@code localhost/127.0.0.1:6001} or {@code ('127.0.0.1', 6001)}. */
    private static final Pattern WORD = Pattern.compile("\\w(?:[\\w.-]*\\w)?");

    private static final Pattern TUPLE = Pattern.compile("\\([^()\\[\\]]*\\)");
    private static final Pattern ITEM = Pattern.compile("[^,;|\\[\\]{}]+");
    private static final Range<Integer> PORTS = Range.closed(1024, 65535);

    private NeighbourList() {}

    static List<String> words(String value) {
        return all(WORD, value);
    }

    /**
     * Returns the addresses in a value, or else its items. Text around an address, such as a degree, is ignored. A tuple stays one
     * item, because its numbers need not be nodes.
     */
    static List<String> split(String value, Predicate<String> isHost) {
        List<String> words = words(value);
        List<String> addresses = addresses(words, isHost);
        if (!addresses.isEmpty()) {
            return addresses;
        } else if (TUPLE.matcher(value).find()) {
            return all(TUPLE, value).stream().filter(NeighbourList::hasWord).toList();
        }
        boolean isPlain = !value.contains(":")
                && !value.contains("=")
                && !value.contains("/")
                && (words.stream().allMatch(isHost) || words.stream().allMatch(word -> Ints.tryParse(word) != null));
        List<String> items = isPlain
                ? words
                : all(ITEM, value).stream()
                        .filter(NeighbourList::hasWord)
                        .map(String::strip)
                        .toList();
        boolean mixesPortsWithOthers =
                items.stream().map(NeighbourList::isPort).distinct().count() > 1;
        return mixesPortsWithOthers ? List.of(value) : items;
    }

    /** Pairs each host with the next port. */
    private static List<String> addresses(List<String> words, Predicate<String> isHost) {
        List<String> addresses = new ArrayList<>();
        String host = "";
        for (String word : words) {
            if (!host.isEmpty() && isPort(word)) {
                addresses.add(host + ":" + word);
                host = "";
            } else if (Ints.tryParse(word) == null && isHost.test(word)) {
                host = word;
            }
        }
        return addresses;
    }

    private static boolean isPort(String word) {
        Integer number = Ints.tryParse(word);
        return number != null && PORTS.contains(number);
    }

    private static boolean hasWord(String text) {
        return WORD.matcher(text).find();
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }
}
