package dsim.reports.graphfile;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import com.google.common.primitives.Ints;
import dsim.reports.graphfile.PythonValue.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Makes one name of a host and the port after it, as in `localhost 6001` or `['127.0.0.1', 6001]`.
final class HostsWithPorts {

    /// An IPv4 address, `localhost` or a domain name. Java prints a slash before an address.
    private static final Pattern HOST =
            Pattern.compile("([\\w.-]*+/)?(localhost|[0-9]++(\\.[0-9]++){3}|[A-Za-z][\\w-]*+(\\.[A-Za-z][\\w-]*+)++)");

    /// A smaller number may be a node, a degree or a weight.
    private static final Range<Integer> PORTS = Range.closed(1024, 65535);

    private static final ImmutableSet<String> THIS_MACHINE = ImmutableSet.of("localhost", "127.0.0.1", "0.0.0.0");

    private HostsWithPorts() {}

    /// The values with `host:port` in the place of each host and its port. Further ports belong to the same host. The
    /// values of a dictionary describe its keys, so they are ports only after a name of this machine.
    static List<PythonValue> joined(List<PythonValue> values) {
        List<PythonValue> joined = new ArrayList<>();
        String host = "";
        for (int i = 0; i < values.size(); i++) {
            PythonValue value = values.get(i);
            if (isBeforePort(values, i) && HOST.matcher(value.word()).matches()) {
                host = value.word();
            } else if (!host.isEmpty() && isPort(value)) {
                joined.add(PythonValue.of(host + ":" + value.word()));
            } else if (host.isEmpty() || !isWordPort(value)) {
                host = "";
                joined.add(withJoinedItems(value));
            }
        }
        return joined;
    }

    private static PythonValue withJoinedItems(PythonValue value) {
        return switch (value.kind()) {
            case WORD -> value;
            case LIST, TUPLE -> PythonValue.of(value.kind(), joined(value.items()));
            case DICT ->
                PythonValue.of(
                        Kind.DICT,
                        value.items().stream().map(HostsWithPorts::entry).toList());
        };
    }

    private static PythonValue entry(PythonValue pair) {
        return THIS_MACHINE.contains(pair.items().getFirst().word()) ? withJoinedItems(pair) : pair;
    }

    /// Whether a port follows the value at an index, perhaps after the word "port".
    private static boolean isBeforePort(List<PythonValue> values, int index) {
        int next = index + 1 < values.size() && isWordPort(values.get(index + 1)) ? index + 2 : index + 1;
        return next < values.size() && isPort(values.get(next));
    }

    private static boolean isWordPort(PythonValue value) {
        return value.word().equalsIgnoreCase("port");
    }

    private static boolean isPort(PythonValue value) {
        Integer number = Ints.tryParse(value.word());
        return number != null && PORTS.contains(number);
    }
}
