package dsim.scenarios.compile.expect;

import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.scenarios.compile.nodes.ProgramFormat;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import java.util.List;

/// Finds the nodes that checks cannot judge. The check of an algorithm reads what its actors report, and users'
/// programs report none of it.
public final class UnjudgedPrograms {

    private UnjudgedPrograms() {}

    /// The names of the programs' nodes, by the name of each check that leaves them out.
    public static ImmutableSetMultimap<String, String> in(Scenario scenario) {
        List<Address> programs = scenario.nodes(Group::runsPrograms).toList();
        ImmutableSetMultimap.Builder<String, String> unjudged = ImmutableSetMultimap.builder();
        scenario.claims().stream()
                .filter(claim -> claim.isOfSafety() || claim.isGoal()) // 'sometimes' needs only one witness
                .flatMap(claim -> claim.judgedCheck().stream())
                .filter(check -> !ProgramFormat.isProgram(check.algorithm()))
                .forEach(check -> unjudged.putAll(check.name(), Lists.transform(programs, Address::host)));
        return unjudged.build();
    }
}
