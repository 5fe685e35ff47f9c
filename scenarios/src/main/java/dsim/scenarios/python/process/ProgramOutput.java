package dsim.scenarios.python.process;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dsim.document.Numbers;
import dsim.scenarios.python.ProgramObservation;
import dsim.scenarios.python.Template;
import dsim.scenarios.python.WatchRule;
import dsim.sim.socket.Machine;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Turns the lines of one process into observations, and applies the rules of {@code watch:}. */
final class ProgramOutput {

    private static final int LINES_MAX = 200_000;
    private static final int CHARACTERS_MAX = 20_000_000;
    private static final int QUOTED = 100;
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]");

    private final PythonRun run;
    private final PythonNode node;
    private final Machine machine;
    private final Function<Template, String> expand;
    private int lines;
    private int characters;
    private String lastLine = "";

    ProgramOutput(PythonRun run, PythonNode node, Machine machine, Function<Template, String> expand) {
        this.run = run;
        this.node = node;
        this.machine = machine;
        this.expand = expand;
    }

    /** A node with a rule for the leader takes part from its start. If no rule can tell that it leads, its number does. */
    void onStart() {
        ImmutableList<WatchRule> rules = node.config().watch();
        List<String> leaders = rules.stream()
                .flatMap(rule -> rule.leader().stream())
                .map(Template::text)
                .toList();
        if (!leaders.isEmpty()) {
            machine.emit(new ProgramObservation.KnowsLeader(WatchRule.NONE));
            if (!leaders.contains(WatchRule.SELF)
                    && rules.stream().allMatch(rule -> rule.id().isEmpty())) {
                machine.emit(new ProgramObservation.HasId(String.valueOf(node.number())));
            }
        }
    }

    /**
     * Reports a line. For each fact, the first rule that matches counts.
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
        machine.emit(file.isEmpty() ? new ProgramObservation.Printed(line) : new ProgramObservation.Logged(file, line));
        Set<Class<?>> set = new HashSet<>();
        for (WatchRule rule : node.config().watch()) {
            for (ProgramObservation fact : rule.facts(line, expand)) {
                run.onMatch(node, rule);
                if (set.add(fact.getClass())) {
                    machine.emit(fact);
                }
            }
        }
    }

    void onExit(int status) {
        machine.emit(new ProgramObservation.Exited(status));
        if (status != 0) {
            run.warn(node, "exited with status " + status + quotation());
        }
    }

    private String quotation() {
        return lastLine.isEmpty() ? "" : "; its last line was '" + Ascii.truncate(lastLine, QUOTED, "...") + "'";
    }
}
