package dsim.scenarios.compile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.Map;
import java.util.Optional;

/**
 * Values that override the values in a scenario file. The command line takes precedence over the environment.
 *
 * @param set the overrides {@code path=value}, such as {@code nodes.p.count=9}; later ones take precedence. An empty value removes
 *     the file's value. Begins with the option that gave it, unless that is {@code --set}
 * @param seed the seed; takes precedence over all others
 * @param environment the environment variables; only {@value #SEED_VARIABLE} is used
 */
public record Overrides(ImmutableList<String> set, Optional<String> seed, ImmutableMap<String, String> environment) {

    /** The environment variable for the seed. */
    public static final String SEED_VARIABLE = "DSIM_SEED";

    /** No overrides. */
    public static Overrides none() {
        return new Overrides(ImmutableList.of(), Optional.empty(), ImmutableMap.of());
    }

    /** Adds an override {@code path=value}. */
    public Overrides withSet(String pathAndValue) {
        return new Overrides(
                ImmutableList.<String>builder().addAll(set).add(pathAndValue).build(), seed, environment);
    }

    /** Sets the seed, such as {@code 42} or {@code su:1234567}. */
    public Overrides withSeed(String text) {
        return new Overrides(set, Optional.of(text), environment);
    }

    public Overrides withEnvironment(Map<String, String> variables) {
        return new Overrides(set, seed, ImmutableMap.copyOf(variables));
    }
}
