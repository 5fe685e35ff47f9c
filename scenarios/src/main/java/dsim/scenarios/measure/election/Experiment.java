package dsim.scenarios.measure.election;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.workspace.UsageException;
import java.time.Duration;

/// The user's experiment, as a first run of the unchanged scenario shows it.
///
/// @param crashesLeader whether the study counts the election after the leader's crash, and not the whole run
/// @param live the number of live nodes in that election
record Experiment(Scenario scenario, Electors electors, boolean crashesLeader, int live, boolean isOnRing) {

    /// Runs a scenario once.
    ///
    /// @throws UsageException if dsim recognizes no election in it
    static Experiment of(Scenario scenario, CostStudy.Simulator simulator) {
        Electors electors = Electors.of(scenario);
        if (electors.groups().isEmpty()) {
            throw lacksRole(scenario);
        } else if (scenario.chaos().isPresent()) {
            throw new UsageException(
                    "random faults would give each seed another experiment. Remove them with --set chaos=");
        }
        CountedRun counted = CountedRun.of(scenario, /* awaitsCrash= */ true, simulator);
        RunResult run = counted.asWritten();
        if (counted.doubtAboutLeader().isEmpty()
                && run.roles().stream()
                        .noneMatch(change -> change.role().equals(Electors.ROLE)
                                && !change.holders().isEmpty())
                && !endsTooEarly(scenario, counted.count(), simulator)) {
            throw neverLed(run);
        } else if (!counted.hasRecognizedMessage()) {
            throw noMessages(electors, counted);
        }
        ElectionCount count = counted.count();
        // A crash of the role is meant to hit one node, even if it has hit none or several in this run.
        boolean isAimed = aimsAtLeader(scenario);
        int live = isAimed ? count.live() + count.leadersAtCrash() - 1 : count.live();
        return new Experiment(scenario, electors, isAimed || count.hasLeaderCrashed(), live, count.isOnRing());
    }

    /// Whether the nodes agree only after the scenario's end.
    private static boolean endsTooEarly(Scenario scenario, ElectionCount written, CostStudy.Simulator simulator) {
        return !written.isFinished()
                && CountedRun.of(scenario, /* awaitsCrash= */ false, simulator)
                        .count()
                        .isFinished();
    }

    /// Whether a crash names the role of the leader, and so finds the leader in a group of any size.
    static boolean aimsAtLeader(Scenario scenario) {
        return scenario.faults().entries().stream()
                .map(FaultSchedule.Entry::fault)
                .filter(fault -> fault.kind().takesDown())
                .anyMatch(crash -> crash.targets().contains(new Target.Holders(Electors.ROLE)));
    }

    private static UsageException neverLed(RunResult run) {
        return new UsageException("no node ever led"
                + Trial.failureOf(run).map(why -> " (" + why + ")").orElse("")
                + ", so there is no election to count. "
                + (run.scenario().hasPrograms()
                        ? "Either the programs never elect, or the group's 'watch:' misses their line about the leader. To see what they print,"
                        : "To see what the nodes do,")
                + " use 'dsim run' with --narrate");
    }

    private static UsageException lacksRole(Scenario scenario) {
        String problem = "dsim cannot tell which node leads";
        return scenario.hasPrograms()
                ? new UsageException(
                        problem
                                + ". The group needs a rule that matches the line in which a program names its leader, such as:",
                        ImmutableList.of("watch: [{line: 'Leader is (\\d+)', leader: $1}]"))
                : new UsageException(
                        problem
                                + ". In a Java file, the winner must call lead(). An algorithm that you describe with the Java API needs a RoleTracker:",
                        ImmutableList.of(".role(\"leader\", \"the elected node\", new Aggregate<>(MyLeaders::new))"));
    }

    private static UsageException noMessages(Electors electors, CountedRun run) {
        String problem = "dsim has recognized no election message. ";
        if (electors.hasPrograms()) {
            return new UsageException(
                    problem + run.adviceOnTypes().orElse("Make sure that the programs reach each other"));
        } else if (CountingRule.of(electors) == CountingRule.METRIC) {
            return new UsageException("the nodes have sent no election message. "
                    + (run.count().hasLeaderCrashed()
                            ? electors.adviceOnProbes()
                                    .orElse("Make sure that they notice the leader's crash before the run ends")
                            : "Crash their leader, for example with --crash leader@5s"));
        }
        return new UsageException(
                problem
                        + "If the nodes do elect, give the algorithm a metric that counts these messages when they are sent:",
                ImmutableList.of(
                        ".metric(\"election.messages\", Unit.COUNT, \"messages of elections\", MyCount::new)"));
    }

    /// A time at which all nodes are running, halfway between the last start and the end.
    Duration timeForCrash() {
        Duration lastStart =
                electors.groups().stream().flatMap(Group::startTimes).reduce(Duration.ZERO, Comparators::max);
        return lastStart
                .plus(scenario.stop().at().orElse(lastStart.plusSeconds(20)))
                .dividedBy(2);
    }
}
