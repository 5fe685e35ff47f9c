package dsim.scenarios.program.process;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.Range;
import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Splits a printed list of neighbours, such as `[('127.0.0.1', 6001), ('127.0.0.1', 6002)]`, into a value for each.
///
/// dsim also reads `p1 and p2`, `(6001, 6002)`, and neighbours with their degrees, as in `{6001: 2}`, `{'p1': 2}` or
/// `[(6001, 2)]`. It does not guess what `(2, 3)`, `{2: 3}` or `p2 (3)` means, because a small number may be a node or
/// a degree.
final class NeighbourList {

    /// A host or a port, in a value such as `localhost/127.0.0.1:6001` or `('127.0.0.1', 6001)`.
    private static final Pattern WORD = Pattern.compile("\\w(?:[\\w.-]*\\w)?");

    /// A collection that Python prints with its type, such as `dict_keys([6001, 6002])`.
    private static final Pattern WRAPPED = Pattern.compile("^\\w+\\(([\\[{].*[\\]}])\\)$");

    /// An entry of a dictionary, such as `6001: 2`, `'p1': 2` or `6001=2`, or a tuple such as `(6001, 2)`.
    private static final Pattern WITH_DEGREE =
            Pattern.compile("['\"]?[\\w-]+['\"]?(: |=)\\d{1,3}|\\(\\d+, ?\\d{1,3}\\)");

    /// A dictionary of collections, such as `{6002: {6003: 1}}`, which may list the neighbours of other nodes.
    private static final Pattern TABLE = Pattern.compile("\\{[^{]*[:=] ?[\\[{]");

    private static final Pattern TUPLE = Pattern.compile("\\([^()\\[\\]]*\\)");
    private static final Pattern ITEM = Pattern.compile("[^,;|\\[\\]{}]+");
    private static final Range<Integer> PORTS = Range.closed(1024, 65535);

    private NeighbourList() {}

    static List<String> words(String value) {
        return all(WORD, value);
    }

    /// Returns the addresses in a value, or else its items. Text around an address, such as a degree, is ignored. A
    /// tuple with small numbers stays one item, because these numbers need not be nodes. So do the tuples in a list,
    /// which may be the edges of a graph.
    static List<String> split(String printed, Predicate<String> isHost) {
        String value = WRAPPED.matcher(printed).replaceFirst("$1");
        List<String> words = words(value.replace(" and ", " "));
        List<String> addresses = addresses(words, isHost);
        if (!addresses.isEmpty()) {
            return addresses;
        } else if (TABLE.matcher(value).find()) {
            return List.of(value);
        } else if (TUPLE.matcher(value).find() && !isTupleOfNodes(value, words, isHost)) {
            return mayNameNodeOutsideTuples(value, isHost)
                    ? List.of(value)
                    : all(TUPLE, value).stream().filter(NeighbourList::hasWord).toList();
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
        boolean mayHaveDegrees = items.stream().anyMatch(NeighbourList::isSmallNumber)
                && words.stream().anyMatch(word -> isHostOrPort(word, isHost));
        return mixesPortsWithOthers || mayHaveDegrees ? List.of(value) : items;
    }

    /// In `p2 (3)`, the parentheses contain a remark about the neighbour. In `Peer(3)`, they contain the neighbour.
    private static boolean mayNameNodeOutsideTuples(String value, Predicate<String> isHost) {
        return words(TUPLE.matcher(value).replaceAll(" ")).stream()
                .anyMatch(word -> isHost.test(word) || Character.isDigit(word.charAt(word.length() - 1)));
    }

    private static boolean isSmallNumber(String item) {
        Integer number = Ints.tryParse(item);
        return number != null && number < PORTS.lowerEndpoint();
    }

    /// The port or name in an item that pairs it with a small number. Empty for other items.
    static Optional<String> withoutDegree(String item, Predicate<String> isName) {
        return words(item).stream()
                .findFirst()
                .filter(word -> WITH_DEGREE.matcher(item).matches() && isHostOrPort(word, isName));
    }

    private static boolean isTupleOfNodes(String value, List<String> words, Predicate<String> isHost) {
        return TUPLE.matcher(value).matches() && words.stream().allMatch(word -> isHostOrPort(word, isHost));
    }

    private static boolean isHostOrPort(String word, Predicate<String> isHost) {
        return Ints.tryParse(word) == null ? isHost.test(word) : isPort(word);
    }

    /// Pairs each host with the next port, unless every port comes before its host, or one host is followed only by
    /// ports.
    private static List<String> addresses(List<String> words, Predicate<String> isHost) {
        List<String> parts =
                words.stream().filter(word -> isHostOrPort(word, isHost)).toList();
        if (parts.size() % 2 == 0
                && IntStream.range(0, parts.size()).allMatch(i -> isPort(parts.get(i)) == (i % 2 == 0))) {
            return Lists.partition(parts, 2).stream()
                    .map(pair -> pair.get(1) + ":" + pair.get(0))
                    .toList();
        }
        boolean sharesHost = words.stream().skip(1).allMatch(NeighbourList::isPort);
        List<String> addresses = new ArrayList<>();
        String host = "";
        for (String part : parts) {
            if (!isPort(part)) {
                host = part;
            } else if (!host.isEmpty()) {
                addresses.add(host + ":" + part);
                host = sharesHost ? host : "";
            }
        }
        return ImmutableList.copyOf(addresses);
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
