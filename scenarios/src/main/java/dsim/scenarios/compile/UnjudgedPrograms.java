package dsim.scenarios.compile;

import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import java.util.List;
import java.util.Optional;

/** Finds the nodes that checks cannot judge. The check of an algorithm reads what its actors report, and users' programs report none of it. */
final class UnjudgedPrograms {

    private UnjudgedPrograms() {}

    /** The names of the programs' nodes, by the name of each check that leaves them out. */
    static ImmutableSetMultimap<String, String> in(Scenario scenario) {
        List<Address> programs = scenario.groups().stream()
                .filter(Group::runsPrograms)
                .flatMap(group -> group.addresses().stream())
                .toList();
        ImmutableSetMultimap.Builder<String, String> unjudged = ImmutableSetMultimap.builder();
        scenario.claims().stream()
                .flatMap(claim -> checkOf(claim).stream())
                .filter(check -> !ProgramFormat.isProgram(check.algorithm()))
                .forEach(check -> unjudged.putAll(check.name(), Lists.transform(programs, Address::host)));
        return unjudged.build();
    }

    /** Empty for {@code sometimes} too, which needs only one witness. */
    private static Optional<Check<?>> checkOf(ExpectationSpec claim) {
        if (claim instanceof ExpectationSpec.Always always) {
            return Optional.of(always.check());
        } else if (claim instanceof ExpectationSpec.Eventually eventually) {
            return Optional.of(eventually.check());
        }
        return claim instanceof ExpectationSpec.Finally last ? Optional.of(last.check()) : Optional.empty();
    }
}
