package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import dsim.check.ClientRequest;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.seeds.Outcomes;
import dsim.scenarios.run.seeds.PlannedFaultsOnly;
import dsim.scenarios.run.seeds.RunSummary;
import java.util.Optional;

/// Runs of a scenario with consecutive seeds.
///
/// @param definition the scenario as YAML, for other machines
/// @param plan what each seed also runs without random faults
/// @param seeds how many at most
/// @param isSearch whether to stop at the first seed that fails; otherwise the failure rate is measured
/// @param isAimed whether random faults [aim][AimedFaults] at messages; only for programs
public record Hunt(
        Scenario scenario,
        String definition,
        PlannedFaultsOnly plan,
        Seed firstSeed,
        long seeds,
        boolean isSearch,
        boolean isAimed) {

    /// The result of a hunt.
    ///
    /// @param runs how many seeds were run, from the first on
    /// @param failures by the index of the seed, from 0
    /// @param withoutRandomFaults the check through which the plan alone has decided a seed, by the index of the seed
    /// @param requests the client requests of all runs, by their outcomes
    /// @param open why runs without a failure have not passed, by the index of the seed
    /// @param warnings the most frequent ones of the runs
    /// @param ignored the settings that dsim has not simulated in the runs that have not passed
    /// @param samples a few seeds to repeat, the first failing one among them
    /// @param busy the seeds that were given up, because their split or merged writes kept a program busy
    /// @param unfinished the seeds that were begun, but have no result because of an interruption
    public record Result(
            Hunt hunt,
            long runs,
            Outcomes outcomes,
            Activity.Typical typical,
            ImmutableSortedMap<Long, Failure> failures,
            ImmutableSortedMap<Long, RunSummary.Failure> withoutRandomFaults,
            ImmutableMap<ClientRequest.Outcome, Long> requests,
            ImmutableSortedMap<Long, String> open,
            ImmutableList<String> warnings,
            ImmutableList<String> ignored,
            ImmutableList<Seed> samples,
            ImmutableList<Seed> busy,
            ImmutableList<Seed> unfinished) {

        public Optional<Seed> firstFailing() {
            return failures.isEmpty() ? Optional.empty() : Optional.of(hunt.seed(failures.firstKey()));
        }

        /// How many seeds have failed only without their random faults.
        long failedPlans() {
            return Sets.intersection(failures.keySet(), withoutRandomFaults.keySet())
                    .size();
        }

        /// The check through which the plan alone has decided a seed, if it has.
        public Optional<RunSummary.Failure> withoutRandomFaults(Seed seed) {
            return Optional.ofNullable(
                    withoutRandomFaults.get(seed.value() - hunt.firstSeed().value()));
        }

        public Optional<Seed> firstOpen() {
            return open.keySet().stream().findFirst().map(hunt::seed);
        }
    }

    Seed seed(long index) {
        return Seed.of(firstSeed.value() + index);
    }
}
