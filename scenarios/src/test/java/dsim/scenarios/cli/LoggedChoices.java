package dsim.scenarios.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A slow and simple fit of the weight k + a to the event logs of the peers p1, p2 and so on. It shares no code with
/// dsim's fit.
final class LoggedChoices {

    private static final Pattern PEER = Pattern.compile("p(\\d+)");

    /// The degrees of all linked peers when a newcomer started, and the degrees of those that it chose.
    private record Join(List<Integer> offered, List<Integer> chosen) {}

    private final List<Join> joins = new ArrayList<>();

    void read(Path log) throws IOException {
        Map<Integer, Set<Integer>> neighbours = new HashMap<>();
        Map<Integer, Map<Integer, Integer>> degreesAtStart = new HashMap<>();
        for (String line : Files.readAllLines(log)) {
            JsonNode event = JsonMapper.shared().readTree(line);
            String subject = event.path("subject").asString("");
            for (int peer : peersIn(event.path("node").asString(""))) {
                if (event.path("kind").asString().equals("start")) {
                    Map<Integer, Integer> degrees = new HashMap<>();
                    neighbours.forEach((older, linked) -> degrees.put(older, linked.size()));
                    degreesAtStart.put(peer, degrees);
                } else if (subject.startsWith("NeighboursAdded")) {
                    for (int other : peersIn(subject)) {
                        neighbours.computeIfAbsent(peer, _ -> new HashSet<>()).add(other);
                        neighbours.computeIfAbsent(other, _ -> new HashSet<>()).add(peer);
                    }
                }
            }
        }
        degreesAtStart.forEach((peer, degrees) -> joins.add(new Join(
                List.copyOf(degrees.values()),
                neighbours.getOrDefault(peer, Set.of()).stream()
                        .filter(degrees::containsKey)
                        .map(degrees::get)
                        .toList())));
    }

    private static List<Integer> peersIn(String text) {
        return PEER.matcher(text)
                .results()
                .map(name -> Integer.parseInt(name.group(1)))
                .toList();
    }

    /// Tries each exponent from 2.505 to 8. By Dorogovtsev, Mendes and Samukhin, α = 3 + a/m.
    double mostLikelyExponent(int links) {
        return IntStream.rangeClosed(501, 1600)
                .mapToObj(step -> step / 200.0)
                .max(Comparator.comparingDouble(alpha -> logLikelihood(links * (alpha - 3))))
                .orElseThrow();
    }

    /// The choices of one newcomer are ties, as in Efron (1977).
    private double logLikelihood(double a) {
        double sum = 0;
        for (Join join : joins) {
            int count = join.chosen().size();
            if (count < join.offered().size()) {
                double offered = join.offered().stream().mapToDouble(k -> k + a).sum();
                double chosen = join.chosen().stream().mapToDouble(k -> k + a).sum();
                for (int turn = 0; turn < count; turn++) {
                    sum += Math.log((join.chosen().get(turn) + a) / (offered - chosen * turn / count));
                }
            }
        }
        return sum;
    }
}
