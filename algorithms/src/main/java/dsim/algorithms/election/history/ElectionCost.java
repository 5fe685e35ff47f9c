package dsim.algorithms.election.history;

import com.google.common.collect.ImmutableMap;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.stream.Collectors;

/// The messages that elections cost, by kind, counted or derived. Messages to dead nodes are also counted separately.
///
/// @param kinds in a fixed order
public record ElectionCost(ImmutableMap<String, Count> kinds) {

    /// A message that starts or forwards an election.
    public static final String ELECTION = "ELECTION";

    public static final String OK = "OK";

    public static final String COORDINATOR = "COORDINATOR";

    /// Acknowledgements, which the textbooks do not count. They are a part of the metric, but not of its total.
    public static final String ACK = "ACK";

    /// The messages of one kind.
    ///
    /// @param all their number
    /// @param toDead how many of them were sent to dead nodes
    public record Count(double all, double toDead) {

        public static final Count ZERO = new Count(0, 0);

        /// Messages to live nodes only.
        public static Count of(double all) {
            return new Count(all, 0);
        }

        public Count plus(Count other) {
            return new Count(all + other.all, toDead + other.toDead);
        }
    }

    /// The sum over all kinds.
    public Count total() {
        return kinds.values().stream().reduce(Count.ZERO, Count::plus);
    }

    /// The counts as named numbers: for each kind and for the `total`, `KIND` and `KIND-to-dead`.
    public ImmutableMap<String, Double> parts() {
        ImmutableMap.Builder<String, Double> parts = ImmutableMap.builder();
        kinds.forEach((kind, count) -> put(parts, kind, count));
        put(parts, "total", total());
        return parts.buildOrThrow();
    }

    /// The cost by kind of message, such as `34 (ELECTION 15, 5 of them to dead nodes; OK 10; COORDINATOR 9, 1 of them
    /// to dead nodes)`.
    @Override
    public String toString() {
        return kinds.entrySet().stream()
                .map(kind -> kind.getKey() + " " + text(kind.getValue().all())
                        + (kind.getValue().toDead() == 0
                                ? ""
                                : ", " + text(kind.getValue().toDead()) + " of them to dead nodes"))
                .collect(Collectors.joining("; ", text(total().all()) + " (", ")"));
    }

    /// A number of messages, with one decimal unless it is whole.
    public static String text(double messages) {
        return BigDecimal.valueOf(messages)
                .setScale(messages == Math.rint(messages) ? 0 : 1, RoundingMode.HALF_EVEN)
                .toPlainString();
    }

    private static void put(ImmutableMap.Builder<String, Double> parts, String name, Count count) {
        parts.put(name, count.all()).put(name + "-to-dead", count.toDead());
    }
}
