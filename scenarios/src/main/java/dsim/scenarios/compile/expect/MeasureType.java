package dsim.scenarios.compile.expect;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.algorithm.MetricDefinition;
import dsim.scenarios.compile.nodes.NameType;
import dsim.scenarios.model.MetricPart;
import dsim.scenarios.model.RunTotal;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.yaml.Json;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The type of an entry of `measure`: a metric, a [RunTotal], or `METRIC.PART`. Only a run shows which parts a metric
/// has.
final class MeasureType extends ValueType<MetricDefinition> {

    private static final ImmutableMap<String, MetricDefinition> TOTALS = Maps.uniqueIndex(
            Stream.of(RunTotal.values()).map(RunTotal::definition).toList(), MetricDefinition::name);

    private final NameType<MetricDefinition> metrics;

    MeasureType(NameType<MetricDefinition> metrics) {
        super(metrics.name());
        this.metrics = metrics;
    }

    @Override
    public Optional<MetricDefinition> read(Tree tree, Scope scope) {
        if (tree instanceof Tree.Leaf leaf && metrics.lookUp(leaf.text(), scope).isEmpty()) {
            String name = leaf.text();
            if (TOTALS.containsKey(name)) {
                return Optional.of(TOTALS.get(name));
            }
            for (int dot = name.lastIndexOf('.', name.length() - 2); dot > 0; dot = name.lastIndexOf('.', dot - 1)) {
                Optional<MetricDefinition> whole = metrics.lookUp(name.substring(0, dot), scope);
                if (whole.isPresent()) {
                    return Optional.of(new MetricPart(whole.get(), name.substring(dot + 1)).definition());
                }
            }
        }
        return metrics.read(tree, scope);
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        String anyMetric = String.join("|", metrics.names()).replace(".", "\\.");
        return Json.anyOf(List.of(
                metrics.schema(),
                Json.object("enum", TOTALS.keySet().asList()),
                Json.object("type", "string", "pattern", "^(" + anyMetric + ")\\..+")));
    }
}
