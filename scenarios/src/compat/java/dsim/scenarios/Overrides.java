package dsim.scenarios;

import java.util.Map;

/** @deprecated use {@link dsim.scenarios.model.Scenario#parse} */
@Deprecated(since = "0.2.0")
public record Overrides(dsim.scenarios.compile.Overrides current) {

    public static Overrides none() {
        return new Overrides(dsim.scenarios.compile.Overrides.none());
    }

    public Overrides withSet(String pathAndValue) {
        return new Overrides(current.withSet(pathAndValue));
    }

    public Overrides withSeed(String text) {
        return new Overrides(current.withSeed(text));
    }

    public Overrides withEnvironment(Map<String, String> variables) {
        return new Overrides(current.withEnvironment(variables));
    }
}
