package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.SetAside;
import java.time.Duration;
import java.util.Optional;

/**
 * The scenario of a record, or the model of a recorded live run.
 *
 * @param yaml the scenario with the seed and the changes of the saved run; its paths start in the working directory
 * @param settings the changes that the text contains, as values of {@code --set}
 * @param setAside the checks that these changes have removed
 * @param until the time at which {@code --until} has cut the saved run; the text does not contain this cut
 * @param origin the shipped scenario or the file that the run was made from, if it still gives the same run
 */
public record SavedScenario(
        String name,
        String yaml,
        ImmutableList<String> settings,
        SetAside setAside,
        Optional<Duration> until,
        Optional<String> origin) {

    /** Reads the saved run that an argument names. */
    public interface Finder {

        /**
         * Returns the scenario of the run; empty if the argument names neither a record nor a recording.
         *
         * @throws UsageException if the run gives no scenario
         */
        Optional<SavedScenario> find(String argument);
    }
}
