package dsim.scenarios.run.seeds;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.DisturbedException;
import dsim.scenarios.program.process.ProgramVersion;
import dsim.sim.socket.ProgramException;
import java.io.Serializable;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The files of a scenario's programs and checkers, as they were before its first run. Results of different versions
/// must not be mixed, so a [Judgement] is refused after a change.
///
/// @param seed the seed with which the files were found, because a command line may depend on it
/// @param hashes see [ProgramVersion#files]; empty if nothing is pinned
public record PinnedFiles(long seed, ImmutableSortedMap<String, String> hashes) implements Serializable {

    public static final PinnedFiles NONE = new PinnedFiles(0, ImmutableSortedMap.of());

    /// The present files.
    ///
    /// @throws ProgramException if a file cannot be read
    public static PinnedFiles of(Scenario scenario) {
        return ProgramVersion.of(scenario)
                .map(version -> new PinnedFiles(scenario.seed().value(), version.files()))
                .orElse(NONE);
    }

    /// Describes the first change since the files were pinned; empty if there is none. [Logs][ProgramVersion#logsOf]
    /// may change.
    public Optional<String> changeIn(Scenario scenario) {
        if (hashes.isEmpty()) {
            return Optional.empty();
        }
        try {
            Scenario pinned = scenario.withSeed(Seed.of(seed));
            Map<String, String> now = of(pinned).hashes;
            if (now.equals(hashes)) {
                return Optional.empty();
            }
            Set<String> logs = ProgramVersion.logsOf(pinned);
            return ProgramVersion.changes(
                            Maps.filterKeys(hashes, file -> !logs.contains(file)),
                            Maps.filterKeys(now, file -> !logs.contains(file)))
                    .stream()
                    .findFirst();
        } catch (ProgramException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /// Throws a [DisturbedException] if a file has changed.
    void requireUnchanged(Scenario scenario) {
        changeIn(scenario).ifPresent(change -> {
            throw new DisturbedException("the files of the programs or checkers have changed during the runs: " + change
                    + ". Start the command again. If a checker writes that file, move the file out of the folder,"
                    + " or end its name with .log");
        });
    }
}
