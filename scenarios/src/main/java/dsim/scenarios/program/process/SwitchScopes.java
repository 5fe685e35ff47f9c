package dsim.scenarios.program.process;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramSettings;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/// Says in which code a search can find data races.
public final class SwitchScopes {

    private SwitchScopes() {}

    /// A sentence for each set of groups whose threads switch alike.
    public static ImmutableList<String> of(Scenario scenario) {
        Multimap<String, String> groups = LinkedHashMultimap.create();
        Set<String> seen = new HashSet<>();
        for (ProgramNode node : ProgramNode.all(scenario)) {
            if (seen.add(node.group())) {
                groups.put(scope(scenario, node), node.group());
            }
        }
        return groups.asMap().entrySet().stream()
                .map(alike -> "Threads of " + String.join(", ", alike.getValue()) + " switch " + alike.getKey() + ".")
                .collect(ImmutableList.toImmutableList());
    }

    private static String scope(Scenario scenario, ProgramNode node) {
        ProgramSettings.Switches switches = node.config().switches();
        if (!switches.arePreemptive()) {
            return "only where they wait";
        } else if (!switches.lines().isEmpty()) {
            return "only where they wait, and at " + String.join(", ", switches.lines());
        }
        try (Launcher.Session session = node.launcher().open(scenario.seed(), ImmutableList.of(node))) {
            return "in " + session.switchScope(node);
        } catch (IOException e) {
            throw new ProgramException("a file of the programs cannot be read: " + e.getMessage(), e);
        }
    }
}
