package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.primitives.Doubles;
import dsim.document.Section;
import dsim.document.Value;
import dsim.reports.stats.Growth;
import dsim.reports.stats.Interval;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The deprecated JSON fields of the study of elections. */
final class DeprecatedFields {

    private static final ImmutableMap<String, String> COURSES = ImmutableMap.of(
            "Bully, highest node crashed", "bully, coordinator crashed",
            "Bully, all nodes alive", "bully, false alarm",
            "Bully, highest crashed, all others start", "bully, crashed, everybody notices",
            "ring, highest node crashed", "ring, coordinator crashed",
            "ring, highest crashed, all others start", "ring, crashed, everybody notices",
            "Chang–Roberts, rising ids", "Chang–Roberts, best placement",
            "Chang–Roberts, falling ids", "Chang–Roberts, worst placement",
            "Chang–Roberts, random order", "Chang–Roberts, random placement");

    private DeprecatedFields() {}

    static Section of(List<CountedElection> rows) {
        return new Value.Fields(() -> ImmutableMap.of(
                        "elections",
                        Lists.transform(
                                rows,
                                row -> ImmutableMap.of(
                                        "course", course(row), "by", row.trial().starter())),
                        "growth",
                        growth(rows)))
                .asSection();
    }

    private static String course(CountedElection row) {
        String title =
                row.algorithm().algorithm() + ", " + row.trial().situation().title();
        return COURSES.getOrDefault(title, title);
    }

    /** How the most expensive election of each course grows with the number of nodes. */
    private static List<?> growth(List<CountedElection> rows) {
        Map<String, Map<Integer, Double>> worst = new LinkedHashMap<>();
        for (CountedElection row : rows) {
            if (row.trial().n() >= MeasuredCase.FITTED_FROM) {
                worst.computeIfAbsent(course(row), any -> new LinkedHashMap<>())
                        .merge(row.trial().n(), row.measured().total().all(), Math::max);
            }
        }
        return worst.entrySet().stream()
                .filter(course -> course.getValue().size() >= 3)
                .map(course -> growth(course.getKey(), course.getValue()))
                .toList();
    }

    private static ImmutableMap<String, ?> growth(String course, Map<Integer, Double> messages) {
        Growth fit = Growth.power(Doubles.toArray(messages.keySet()), Doubles.toArray(messages.values()));
        Interval interval = fit.slopeInterval(0.95);
        return ImmutableMap.of(
                "course",
                course,
                "exponent",
                fit.slope(),
                "interval95",
                ImmutableList.of(interval.low(), interval.high()));
    }
}
