package dsim.scenarios.cli.newproject;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.Suggestions;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `new python`: creates a small lab in Python with its scenarios.
@Command(
        name = "python",
        description = "Creates a small lab in Python with its scenarios.",
        mixinStandardHelpOptions = true)
public final class NewPythonCommand implements Callable<Integer> {

    /// This example is for measuring, and has no defect to hunt.
    private static final String GOSSIP = "gossip";

    private static final ImmutableListMultimap<String, String> PROGRAMS =
            ImmutableListMultimap.<String, String>builder()
                    .putAll("bully", "gcd.py", "bully.py")
                    .putAll("berkeley", "master.py", "slave.py")
                    .put("subscriber", "subscriber.py")
                    .put("mutex", "mutex.py")
                    .putAll(GOSSIP, "seed.py", "peer.py", "config.txt")
                    .putAll("journal", "store.py", "writer.py")
                    .putAll("store", "replica.py", "client.py")
                    .build();

    private final Console console;

    @Parameters(paramLabel = "NAME", description = "Name of the new directory, such as my-lab.")
    private Path name = Path.of("");

    @Option(
            names = "--example",
            paramLabel = "LAB",
            description = {
                "bully, berkeley, subscriber, mutex, store, journal or gossip (default: bully).",
                "For teachers: assignment-bully, assignment-gcd, assignment-forex or assignment-bitcoin."
            })
    private String example = "bully";

    public NewPythonCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        Assignment assignment = Assignment.NAMED.get(example);
        if (assignment != null) {
            assignment.create(console, name);
            return ExitCode.OK;
        } else if (!PROGRAMS.containsKey(example)) {
            throw new UsageException("unknown example '" + example + "'. "
                    + Suggestions.hint(example, Sets.union(PROGRAMS.keySet(), Assignment.NAMED.keySet())));
        }
        NewLab lab = new NewLab(console, name);
        List<String> scenarios = example.equals(GOSSIP) ? List.of("lab.yaml") : NewLab.SCENARIOS;
        lab.write(Iterables.concat(PROGRAMS.get(example), scenarios), file -> "python/" + example + "/" + file);
        return example.equals(GOSSIP) ? lab.inviteToMeasure() : lab.invite();
    }
}
