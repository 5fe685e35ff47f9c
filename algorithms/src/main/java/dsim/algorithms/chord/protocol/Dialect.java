package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import java.util.Arrays;
import java.util.Locale;

/// The implementation whose messages a node uses: dsim itself, or a published node of the course, named by the fall
/// quarter in which it was written. This enum holds the differences between published nodes, and `CourseCodec`
/// implements their common parts.
public enum Dialect {
    DSIM(160, "%s:%d", new int[0]),
    F24(
            10,
            "('localhost', %2$d)",
            new int[] {32223, 31267, 25634, 10008, 10058, 10088, 28231, 28234},
            "successor",
            "predecessor",
            "predecessor",
            "find_successor",
            "closest_preceding_finger",
            "update_finger_table",
            "put_value",
            "get_value");

    /// The remote methods of a published node, in the order of the table above.
    public enum Method {
        SUCCESSOR(0),
        PREDECESSOR(0),
        SET_PREDECESSOR(1),
        FIND_SUCCESSOR(1),
        CLOSEST_PRECEDING_FINGER(1),
        UPDATE_FINGER_TABLE(2),
        PUT(2),
        GET(1);

        public final int arguments;

        Method(int arguments) {
            this.arguments = arguments;
        }
    }

    final int bits;

    /// The ports that nodes may have, because messages name them by identifiers only.
    final ImmutableList<Integer> ports;

    private final String nodeName;
    private final ImmutableList<String> methods;

    Dialect(int bits, String nodeName, int[] ports, String... methods) {
        this.bits = bits;
        this.nodeName = nodeName;
        this.ports = ImmutableList.copyOf(Ints.asList(ports));
        this.methods = ImmutableList.copyOf(methods);
    }

    /// The text whose hash is the identifier of a node.
    String nodeName(String host, int port) {
        return String.format(Locale.ROOT, nodeName, host, port);
    }

    public String nameOf(Method method) {
        return methods.get(method.ordinal());
    }

    /// The methods of a name; one name may mean several, which differ in the number of arguments.
    public ImmutableList<Method> methodsOf(String name) {
        return Arrays.stream(Method.values())
                .filter(method -> nameOf(method).equals(name))
                .collect(ImmutableList.toImmutableList());
    }
}
