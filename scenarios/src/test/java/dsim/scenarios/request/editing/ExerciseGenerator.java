package dsim.scenarios.request.editing;

import dsim.algorithms.lab.Lab;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Draws a lab with its inputs, and other values for the scenario that they give.
final class ExerciseGenerator {

    /// A path of a scenario, with its present value and another value.
    record Change(String path, String present, String other) {

        @Override
        public String toString() {
            return path + "=" + other;
        }
    }

    private static final Pattern QUANTITY = Pattern.compile("([+-]?[0-9]+)([a-zA-Z%]*)");

    private final Rng random;

    ExerciseGenerator(Seed seed) {
        this.random = new Rng(StreamKey.of(seed, "exercise"));
    }

    /// A scenario with a list of identifiers, clocks or keys, and perhaps further inputs.
    String withLists() {
        List<Integer> ids = numbers(3 + random.below(3));
        String starter = perhaps(" --starter " + random.pick(ids));
        return switch (random.below(6)) {
            case 0 -> "ring --ids " + list(ids) + starter + perhaps(" --crash " + random.pick(ids) + "@500ms");
            case 1 -> "bully-coordinator-collapses --ids " + list(ids) + starter;
            case 2 -> "berkeley --clock " + clocks(2 + random.below(6)) + perhaps(" --latency 20ms");
            case 3 -> "cristian --clock " + clocks(2 + random.below(3)) + perhaps(" --tries 2");
            default -> "chord --ids " + list(ids) + " --key " + list(numbers(1 + random.below(3))) + starter;
        };
    }

    /// A lab with the example of one of its inputs.
    String withExample(Lab lab) {
        return lab.name() + " " + random.pick(lab.inputs()).usage();
    }

    /// Changes one number, duration, key or node of an exported scenario.
    Change change(String exported) {
        Tree.Mapping scenario = YamlText.mapping(exported).orElseThrow();
        Map<String, String> values = new LinkedHashMap<>();
        for (String section : List.of("network", "nodes", "faults", "workload")) {
            scenario.value(section).ifPresent(tree -> collect(section, tree, values));
        }
        List<String> nodes = new ArrayList<>();
        scenario.mappingsIn("nodes")
                .forEach((name, group) -> group.text("count")
                        .ifPresentOrElse(
                                count -> nodes.add(name + (1 + random.below(Integer.parseInt(count)))),
                                () -> nodes.add(name)));

        Map<String, List<Change>> bySection = new LinkedHashMap<>();
        values.forEach((path, value) -> {
            Matcher quantity = QUANTITY.matcher(value);
            String other = value;
            if (path.matches(".*\\.(node|crash)")) {
                other = random.pick(nodes);
            } else if (quantity.matches()) {
                other = Long.parseLong(quantity.group(1)) + 1 + random.below(2) + quantity.group(2);
            } else if (path.matches(".*\\.(key|value)")) {
                other = "plum";
            }
            if (!other.equals(value)) {
                bySection
                        .computeIfAbsent(path.split("\\W", 2)[0], _ -> new ArrayList<>())
                        .add(new Change(path, value, other));
            }
        });
        return random.pick(random.pick(List.copyOf(bySection.values())));
    }

    private static void collect(String path, Tree tree, Map<String, String> values) {
        if (tree instanceof Tree.Mapping mapping) {
            mapping.entries().forEach((key, entry) -> collect(path + "." + key, entry.value(), values));
        } else if (tree instanceof Tree.Listing listing) {
            for (int i = 0; i < listing.items().size(); i++) {
                collect(path + "[" + i + "]", listing.items().get(i), values);
            }
        } else {
            values.put(path, ((Tree.Leaf) tree).text());
        }
    }

    private String clocks(int count) {
        boolean areOffsets = random.chance(0.5);
        return numbers(count).stream()
                .map(number -> areOffsets ? "+" + number + "s" : "3:" + (10 + number))
                .collect(Collectors.joining(","));
    }

    private List<Integer> numbers(int count) {
        return random.shuffled(IntStream.range(1, 20).boxed().toList()).subList(0, count);
    }

    private static String list(List<Integer> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private String perhaps(String option) {
        return random.below(3) == 0 ? option : "";
    }
}
