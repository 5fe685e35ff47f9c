package dsim.scenarios.program.check;

import dsim.algorithm.Deployment;
import dsim.algorithm.SharedAggregates;
import dsim.check.Condition;
import dsim.check.Doubt;
import dsim.scenarios.program.CheckKind;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import java.util.Optional;
import java.util.function.BiFunction;

/// A check of programs, with the kind of fact that it reads.
public record FactCheck(
        WatchRule.Key fact, BiFunction<Deployment<ProgramSettings>, SharedAggregates, Condition> condition)
        implements BiFunction<Deployment<ProgramSettings>, SharedAggregates, Condition>, CheckKind {

    @Override
    public Condition apply(Deployment<ProgramSettings> run, SharedAggregates shared) {
        return condition.apply(run, shared);
    }

    @Override
    public Optional<WatchRule.Key> neededFact() {
        return Optional.of(fact);
    }

    @Override
    public boolean needsAllFacts() {
        return fact == WatchRule.Key.LEADER || fact == WatchRule.Key.ACQUIRE || fact == WatchRule.Key.UNLINK;
    }

    @Override
    public boolean restsOn(Doubt doubt) {
        return doubt.about().contains(fact);
    }
}
