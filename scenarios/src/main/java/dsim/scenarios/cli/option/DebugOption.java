package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Debugger;
import dsim.scenarios.program.Language;
import dsim.scenarios.program.process.ProgramNode;
import dsim.scenarios.workspace.UsageException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/// The option that runs one node under a debugger.
public final class DebugOption {

    private static final Pattern SYNTAX = Pattern.compile("([^:]+)(?::([0-9]{1,5}))?");
    private static final int PORT = 5005;
    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--debug",
            paramLabel = "NODE[:PORT]",
            description = "Stops this node in a debugger, while virtual time stands still. Python starts pdb,"
                    + " and Java waits for a debugger at 127.0.0.1:" + PORT + ".")
    private Optional<String> given = Optional.empty();

    /// Refuses the option where no program runs.
    ///
    /// @throws UsageException if it is given
    public void refuse(String reason) {
        if (given.isPresent()) {
            throw new UsageException("--debug " + given.get() + ": " + reason);
        }
    }

    /// Returns the debugger for the run, if the option is given.
    ///
    /// @throws UsageException if it names no node that runs a program
    public Optional<Debugger> open(Console console, Scenario scenario, Interruption interruption) {
        if (given.isEmpty()) {
            return Optional.empty();
        }
        ImmutableList<ProgramNode> nodes = ProgramNode.all(scenario);
        Matcher parts = SYNTAX.matcher(given.get());
        if (nodes.isEmpty()) {
            refuse("the scenario runs no programs. Actors run in dsim's own JVM: debug a @SimTest");
        } else if (!parts.matches() || (parts.group(2) != null && Integer.parseInt(parts.group(2)) > PORT_MAX)) {
            refuse("expected a node, or a node and a port such as "
                    + nodes.getFirst().name() + ":5006");
        }
        Optional<ProgramNode> node = nodes.stream()
                .filter(each -> each.name().equals(parts.group(1)))
                .findFirst();
        if (node.isEmpty()) {
            refuse("expected a node that runs a program: "
                    + String.join(", ", Lists.transform(nodes, ProgramNode::name)));
        } else if (parts.group(2) != null && node.get().config().language() == Language.PYTHON) {
            refuse("pdb runs on this terminal: remove the port");
        }
        interruption.stops(interruption::close); // a stopped node would never reach the next event
        return Optional.of(new Terminal(
                parts.group(1),
                parts.group(2) == null ? PORT : Integer.parseInt(parts.group(2)),
                console,
                interruption,
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))));
    }

    /// Talks to the user on standard error, because the report goes to standard output.
    private record Terminal(String node, int port, Console console, Interruption interruption, BufferedReader in)
            implements Debugger {

        @Override
        public void onListening(int open, Runnable kill) {
            interruption.stops(() -> {
                interruption.close();
                kill.run();
            });
            console.out().flush();
            console.report(node + " waits for a debugger, such as: jdb -attach 127.0.0.1:" + open);
        }

        @Override
        public void print(String text) {
            console.out().flush();
            console.err().print(text);
            console.err().flush();
        }

        @Override
        public String readLine() {
            try {
                String line = in.readLine();
                return line == null ? "" : line + "\n";
            } catch (IOException _) {
                return "";
            }
        }
    }
}
