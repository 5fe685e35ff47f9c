package dsim.scenarios.compile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Values that override the values in a scenario file. The command line takes precedence over the environment.
///
/// @param edits later edits take precedence
/// @param seed the seed; takes precedence over all others
/// @param environment the environment variables; only {@value #SEED_VARIABLE} is used
/// @param hasOtherEnd whether `--until` ends the run at another time than the scenario does
public record Overrides(
        ImmutableList<Edit> edits,
        Optional<String> seed,
        ImmutableMap<String, String> environment,
        boolean hasOtherEnd) {

    public static final String SEED_VARIABLE = "DSIM_SEED";

    public static Overrides none() {
        return new Overrides(ImmutableList.of(), Optional.empty(), ImmutableMap.of(), false);
    }

    /// The overrides for some values of `--set`.
    public static Overrides of(List<String> settings) {
        return none().with(Lists.transform(settings, Edit::set));
    }

    public Overrides with(List<Edit> further) {
        return new Overrides(ImmutableList.copyOf(Iterables.concat(edits, further)), seed, environment, hasOtherEnd);
    }

    /// Adds an override `path=value`.
    public Overrides withSet(String pathAndValue) {
        return with(List.of(Edit.set(pathAndValue)));
    }

    /// Sets the seed, such as `42` or `su:1234567`.
    public Overrides withSeed(String text) {
        return new Overrides(edits, Optional.of(text), environment, hasOtherEnd);
    }

    public Overrides withEnvironment(Map<String, String> variables) {
        return new Overrides(edits, seed, ImmutableMap.copyOf(variables), hasOtherEnd);
    }

    public Overrides withOtherEnd() {
        return new Overrides(edits, seed, environment, true);
    }
}
