package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import dsim.algorithm.MetricDefinition;
import dsim.check.Verdict;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.MetricPart;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.check.ProgramOverlay;
import dsim.scenarios.run.Warning.Kind;
import java.util.List;
import java.util.Optional;

/// Finds limitations of a result, such as checks that were never evaluated.
final class Warnings {

    private Warnings() {}

    static ImmutableList<Warning> of(
            Scenario scenario, ImmutableList<Verdict> verdicts, ImmutableSortedMap<String, Measured> metrics) {
        ImmutableList.Builder<Warning> warnings = ImmutableList.builder();
        if (scenario.claims().isEmpty()) {
            warnings.add(new Warning(Kind.OTHER, "the scenario has no checks, so every run passes"));
        }
        warnings.addAll(untested(verdicts))
                .addAll(unmeasured(scenario, metrics))
                .addAll(withheld(scenario, metrics));
        for (Group group : scenario.groups()) {
            if (scenario.hasPrograms() && group.program().transport().carriesSender()) {
                warnings.add(new Warning(
                        Kind.OTHER,
                        "group " + group.name() + " uses dsim's own wire format; 'explain " + group.algorithm()
                                + "' shows whether it has a dialect for programs"));
            }
        }
        return warnings.build();
    }

    static ImmutableList<Warning> untested(List<Verdict> verdicts) {
        return verdicts.stream()
                .filter(Verdict::isVacuous)
                .map(verdict ->
                        new Warning(Kind.UNTESTED, "'" + verdict.name() + "' was not tested: " + verdict.explanation()))
                .collect(ImmutableList.toImmutableList());
    }

    static ImmutableList<Warning> unmeasured(Scenario scenario, ImmutableSortedMap<String, Measured> metrics) {
        ImmutableList.Builder<Warning> warnings = ImmutableList.builder();
        for (MetricDefinition measure : scenario.measures()) {
            Measured measured = metrics.get(measure.name());
            if (measured == null || measured.doubt().isPresent()) {
                continue;
            }
            if (measured.value().isEmpty() && measure.metric() instanceof MetricPart part) {
                Measured whole = metrics.get(part.whole().name());
                warnings.add(new Warning(
                        Kind.UNDONE,
                        part.absenceAmong(
                                whole == null
                                        ? List.of()
                                        : whole.parts().keySet().asList())));
            } else if (measured.samples() == 0) {
                warnings.add(new Warning(
                        Kind.UNDONE,
                        "'" + measure.name() + "' has no samples"
                                + (ProgramOverlay.METRICS.contains(measure) && !ProgramOverlay.isIn(scenario)
                                        ? ": programs need a watch rule with 'link' for it"
                                        : "")));
            }
        }
        return warnings.build();
    }

    /// Gives the doubt in place of each number that the scenario asks for, but does not get.
    static ImmutableList<Warning> withheld(Scenario scenario, ImmutableSortedMap<String, Measured> metrics) {
        return scenario.measures().stream()
                .map(MetricDefinition::name)
                .flatMap(name -> Optional.ofNullable(metrics.get(name))
                        .flatMap(Measured::doubt)
                        .map(doubt ->
                                new Warning(Kind.OTHER, "'" + name + "' has no value, because " + doubt.withAdvice()))
                        .stream())
                .collect(ImmutableList.toImmutableList());
    }
}
