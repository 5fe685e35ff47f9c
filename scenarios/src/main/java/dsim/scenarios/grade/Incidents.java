package dsim.scenarios.grade;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.StepListener;
import dsim.scenarios.run.trail.AllowedExceptions;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Notices the programs of a run that end with an error or raise an exception, and whose they are.
final class Incidents implements StepListener, StateSink {

    /// Defects of the source. Other exceptions depend on values, which the command line or a built-in host may have
    /// spoilt.
    private static final Pattern DEFECT = Pattern.compile("(?:Syntax|Indentation|Tab|Name)Error");

    /// Many programs reject their command line with status 0.
    private static final Pattern USAGE = Pattern.compile("(?i)\\busage\\b|argument");

    private static final int QUOTED = 160;

    private final ImmutableSet<Address> ofTeacher;
    private final AllowedExceptions allowed;
    private final Map<Address, Long> startedAtNanos = new HashMap<>();
    private final Map<Address, ProgramObservation> lastWords = new HashMap<>();
    private final Set<Address> showUsage = new HashSet<>();
    private final Map<GradedRun.Note, String> first = new EnumMap<>(GradedRun.Note.class);

    private final Set<Address> needNewerVersion = new HashSet<>();
    private ImmutableList<String> idleRules = ImmutableList.of();
    private boolean hasSwitchedThreads;

    Incidents(Scenario scenario, ImmutableSet<Address> ofTeacher) {
        this.allowed = new AllowedExceptions(scenario);
        this.ofTeacher = ofTeacher;
    }

    @Override
    public void on(TraceEvent event) {
        Address node = event.node();
        if (event.kind() == TraceEvent.Kind.START) {
            startedAtNanos.putIfAbsent(node, event.timeNanos());
            lastWords.remove(node);
        } else if (event.subject() instanceof ProgramObservation.Raised raised) {
            lastWords.put(node, raised);
            if (ofTeacher.contains(node)) {
                first.putIfAbsent(GradedRun.Note.TEACHER, node.host() + " raised " + raised);
            } else {
                allowed.on(event);
                allowed.first().ifPresent(clause -> first.put(GradedRun.Note.RAISED, clause));
            }
        } else if (event.subject() instanceof ProgramObservation.Printed printed) {
            lastWords.put(node, printed);
            if (USAGE.matcher(printed.line()).find()) {
                showUsage.add(node);
            }
        } else if (event.subject() instanceof ProgramObservation.Exited exited
                && (exited.status() != 0 || (showUsage.contains(node) && isAtStart(node, event.timeNanos())))) {
            first.putIfAbsent(
                    kindOfExit(node, event.timeNanos()),
                    node.host() + " exited with status " + exited.status() + lastWords(node)
                            + (needNewerVersion.contains(node) ? "; it needs Python 3.12 or later" : ""));
        }
    }

    @Override
    public void onPreemption(int threads) {
        hasSwitchedThreads |= threads > 1;
        if (hasSwitchedThreads) {
            first.remove(GradedRun.Note.ALONE);
        } else {
            first.put(GradedRun.Note.ALONE, "pauses that reorder the events of its sockets");
        }
    }

    @Override
    public void onNewerSyntax(Address node) {
        needNewerVersion.add(node);
    }

    @Override
    public void onUnfilledPort(Address node, String server) {
        if (ofTeacher.contains(Group.address(server))) {
            first.putIfAbsent(
                    GradedRun.Note.TEACHER,
                    server + " had no port when " + node.host() + " needed {port:" + server + "}");
        }
    }

    @Override
    public void onIdleRules(List<String> warnings) {
        idleRules = ImmutableList.copyOf(warnings);
    }

    ImmutableList<String> idleRules() {
        return idleRules;
    }

    private GradedRun.Note kindOfExit(Address node, long atNanos) {
        if (ofTeacher.contains(node)) {
            return GradedRun.Note.TEACHER;
        } else if (!isAtStart(node, atNanos)) {
            return GradedRun.Note.GAVE_UP;
        }
        return lastWords.get(node) instanceof ProgramObservation.Raised raised
                        && DEFECT.matcher(raised.exception()).lookingAt()
                        && !showUsage.contains(node)
                        && !needNewerVersion.contains(node)
                ? GradedRun.Note.BROKEN
                : GradedRun.Note.NOT_STARTED;
    }

    private boolean isAtStart(Address node, long atNanos) {
        return startedAtNanos.getOrDefault(node, -1L) == atNanos;
    }

    private String lastWords(Address node) {
        ProgramObservation words = lastWords.get(node);
        if (words instanceof ProgramObservation.Printed printed) {
            return " after the line '" + Ascii.truncate(printed.line(), QUOTED, "...") + "'";
        }
        return words == null ? "" : " after " + words;
    }

    /// The first incident of each kind.
    ImmutableMap<GradedRun.Note, String> first() {
        return ImmutableMap.copyOf(first);
    }
}
