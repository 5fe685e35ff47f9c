package dsim.scenarios.program.process;

import com.google.common.base.Ascii;
import dsim.actor.Observation;
import dsim.check.Property;
import dsim.document.Numbers;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.Template;
import dsim.scenarios.program.WatchRule;
import dsim.scenarios.program.watch.Watch;
import dsim.sim.socket.Machine;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Turns the lines of one process into observations, and applies the rules of {@code watch:}. */
final class ProgramOutput {

    private static final int LINES_MAX = 200_000;
    private static final int CHARACTERS_MAX = 20_000_000;
    private static final int QUOTED = 100;
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]");

    private final RunState run;
    private final ProgramNode node;
    private final Machine machine;
    private final Watch watch;
    private final Set<String> deliveries = new HashSet<>();
    private int lines;
    private int characters;
    private String lastLine = "";

    ProgramOutput(RunState run, ProgramNode node, Machine machine, Function<Template, String> expand) {
        this.run = run;
        this.node = node;
        this.machine = machine;
        this.watch = new Watch(node.group(), node.config(), expand, run.idleRules(), this::onFact);
    }

    private void onFact(Observation fact) {
        if (fact instanceof ProgramObservation.Linked link) {
            run.links().link(node, machine, link.node());
        } else if (fact instanceof ProgramObservation.Unlinked link) {
            for (String neighbour : run.links().neighbours(node, machine.host(), link.node())) {
                if (!run.links().unlink(node, machine, neighbour)) {
                    run.warn(node, run.links().warning(WatchRule.Key.UNLINK, neighbour));
                }
            }
        } else {
            machine.emit(fact);
        }
        if (fact instanceof ProgramObservation.HasId has) {
            run.links().onIdentity(node, has.id());
        }
        if ((fact instanceof Property.Delivered || fact instanceof Property.DeliveredBy)
                && !deliveries.add(fact.toString())) {
            run.warn(
                    node,
                    "delivered a message twice, and 'same-order' compares only the first time. If these were two messages, let 'deliver' tell them apart");
        }
    }

    void onStart() {
        run.links().onStart(node);
        watch.onStart(node.number());
    }

    void onEndOfRun() {
        run.links()
                .onEndOfRun(node, machine)
                .ifPresent(value -> run.warn(node, run.links().warning(WatchRule.Key.LINK, value)));
    }

    /**
     * Reports a line.
     *
     * @param file empty for the terminal
     */
    void onLine(String file, String text) {
        String line = COLOUR.matcher(text).replaceAll("").stripTrailing();
        lastLine = line;
        characters += text.length();
        if (++lines > LINES_MAX || characters > CHARACTERS_MAX) {
            throw machine.limitReached(node.name() + " has endless output: more than "
                    + (lines > LINES_MAX
                            ? Numbers.grouped(LINES_MAX) + " lines"
                            : Numbers.grouped(CHARACTERS_MAX) + " characters")
                    + quotation());
        }
        readMessages();
        machine.emit(file.isEmpty() ? new ProgramObservation.Printed(line) : new ProgramObservation.Logged(file, line));
        watch.onLine(file, line);
    }

    /** Applies the rules to the messages since the last call. */
    void readMessages() {
        run.traffic().take(node.name(), watch::onMessage);
    }

    void onExit(int status) {
        watch.onExit();
        machine.emit(new ProgramObservation.Exited(status));
        if (status != 0) {
            run.warn(node, "exited with status " + status + quotation());
        }
    }

    private String quotation() {
        return lastLine.isEmpty() ? "" : "; its last line was '" + Ascii.truncate(lastLine, QUOTED, "...") + "'";
    }
}
