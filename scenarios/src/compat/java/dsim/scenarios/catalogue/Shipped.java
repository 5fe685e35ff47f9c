package dsim.scenarios.catalogue;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.Catalogue;
import dsim.scenarios.Shelf;
import dsim.scenarios.registry.AlgorithmRegistry;

/** @deprecated use {@link dsim.scenarios.model.Scenario#parse} */
@Deprecated(since = "0.2.0")
public final class Shipped {

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();

    private Shipped() {}

    public static Catalogue catalogue() {
        return new Catalogue(REGISTRY, ImmutableList.of(), ImmutableList.of(), ImmutableList.of());
    }

    public static ImmutableList<String> scenarios() {
        return REGISTRY.scenarios().names();
    }

    public static Shelf shelf() {
        return REGISTRY.scenarios()::read;
    }
}
