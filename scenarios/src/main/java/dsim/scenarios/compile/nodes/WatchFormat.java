package dsim.scenarios.compile.nodes;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.scenarios.program.LinePattern;
import dsim.scenarios.program.Template;
import dsim.scenarios.program.WatchRule;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.RecordType;
import dsim.scenarios.schema.Scalar;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.schema.Values;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The format of a rule of `watch:`.
public final class WatchFormat {

    static final Scalar<Template> TEMPLATE = ValueTypes.TEXT.map("a text (in quotes if it has braces)", Template::new);
    public static final Scalar<LinePattern> PATTERN =
            ValueTypes.TEXT.map("a text or regular expression", LinePattern::of);

    private static final ImmutableMap<WatchRule.Source, Parameter<Optional<LinePattern>>> SOURCES = Maps.toMap(
            List.of(WatchRule.Source.values()),
            source -> Parameter.of(source.toString(), ValueTypes.maybe(PATTERN), source.doc()));
    private static final Parameter<Optional<LinePattern>> CONTENT = Parameter.of(
            "content",
            ValueTypes.maybe(PATTERN),
            "text or regular expression that the sent or received message must contain");
    private static final ImmutableMap<WatchRule.Key, Parameter<Optional<Template>>> VALUES = Maps.toMap(
            List.of(WatchRule.Key.values()),
            key -> Parameter.of(key.toString(), ValueTypes.maybe(TEMPLATE), key.doc()));

    static final ValueType<WatchRule> RULE = RecordType.checked(
            "a rule such as {line: I lead, leader: self}",
            Parameters.of()
                    .and(SOURCES.values().asList())
                    .and(List.of(CONTENT))
                    .and(VALUES.values().asList()),
            WatchFormat::rule);

    private WatchFormat() {}

    private static Optional<WatchRule> rule(Values values, Tree.Mapping mapping, Scope scope) {
        ImmutableMap.Builder<WatchRule.Key, Template> given = ImmutableMap.builder();
        VALUES.forEach((key, parameter) -> values.get(parameter).ifPresent(value -> given.put(key, value)));
        given.buildOrThrow().keySet().forEach(scope::watch);
        Map<WatchRule.Source, LinePattern> sources = new LinkedHashMap<>();
        SOURCES.forEach(
                (source, parameter) -> values.get(parameter).ifPresent(pattern -> sources.put(source, pattern)));
        if (sources.size() != 1) {
            return scope.refuse(mapping.place(), "a rule needs exactly one of 'line', 'sends' and 'receives'");
        }
        Map.Entry<WatchRule.Source, LinePattern> source =
                sources.entrySet().iterator().next();
        WatchRule rule = new WatchRule(source.getKey(), source.getValue(), values.get(CONTENT), given.buildOrThrow());
        warnIfLiteral(rule.pattern(), mapping.valuePlace(rule.source().toString()), scope);
        rule.content().ifPresent(content -> warnIfLiteral(content, mapping.valuePlace(CONTENT.name()), scope));
        return Optional.of(rule);
    }

    /// Warns of a pattern that is read as plain text. It may be a copied line, or a mistake.
    public static void warnIfLiteral(LinePattern pattern, SourceRange place, Scope scope) {
        pattern.problem()
                .ifPresent(problem ->
                        scope.diagnostics().warning(place, "matched as plain text only, since it is an " + problem));
    }
}
