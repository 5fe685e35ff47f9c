package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.scenarios.registry.AlgorithmRegistry;
import java.util.List;
import java.util.Set;

/** @deprecated use {@link dsim.algorithm.AlgorithmProvider} */
@Deprecated(since = "0.2.0")
public record Catalogue(
        AlgorithmRegistry registry,
        ImmutableList<Algorithm<?, ?>> ownAlgorithms,
        ImmutableList<Check> checks,
        ImmutableList<Measure> measures) {

    public static Catalogue of(
            ImmutableList<Algorithm<?, ?>> algorithms, ImmutableList<Check> checks, ImmutableList<Measure> measures) {
        return new Catalogue(AlgorithmRegistry.of(ImmutableList.of()), algorithms, checks, measures);
    }

    public ScenarioBuilder scenario(String name) {
        return new ScenarioBuilder(name, this);
    }

    public ImmutableSet<String> names() {
        return ImmutableSet.copyOf(Iterables.concat(registry.names(), Lists.transform(ownAlgorithms, Algorithm::name)));
    }

    Catalogue with(Set<Algorithm<?, ?>> moreAlgorithms, Set<Check> moreChecks, Set<Measure> moreMeasures) {
        return new Catalogue(
                registry,
                union(ownAlgorithms, moreAlgorithms),
                union(checks, moreChecks),
                union(measures, moreMeasures));
    }

    private static <T> ImmutableList<T> union(List<T> some, Set<T> others) {
        return ImmutableSet.copyOf(Iterables.concat(some, others)).asList();
    }
}
