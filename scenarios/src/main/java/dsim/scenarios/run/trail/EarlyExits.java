package dsim.scenarios.run.trail;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.Programs;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import dsim.trace.TraceSink;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Notices programs that could not get going: they exit at their start, or end because they do not find a file.
public final class EarlyExits implements TraceSink {

    private static final long START_NANOS = 100_000_000;
    private static final int LINE_MAX = 100;
    private static final ImmutableList<String> MISSING_FILE =
            ImmutableList.of("FileNotFound", "NoSuchFile", "No such file");

    private final Function<Address, Optional<String>> lastLine;

    /// The start of each node that has exchanged no message since.
    private final Map<Address, Long> silentSinceNanos = new HashMap<>();

    private final Set<Address> exitedAtStart = new HashSet<>();
    private final Set<Address> missingFiles = new LinkedHashSet<>();

    public EarlyExits(Function<Address, Optional<String>> lastLine) {
        this.lastLine = lastLine;
    }

    @Override
    public void on(TraceEvent event) {
        Address node = event.node();
        if (event.kind() == Kind.START) {
            silentSinceNanos.put(node, event.timeNanos());
            exitedAtStart.remove(node);
        } else if (event.kind() == Kind.SEND || event.kind() == Kind.DELIVER) {
            silentSinceNanos.remove(node);
        } else if (event.subject() instanceof ProgramObservation.Raised raised) {
            onLastWords(node, raised.exception());
        } else if (event.subject() instanceof ProgramObservation.Exited) {
            lastLine.apply(node).ifPresent(line -> onLastWords(node, line));
            Long since = silentSinceNanos.get(node);
            if (since != null && event.timeNanos() - since <= START_NANOS) {
                exitedAtStart.add(node);
            }
        }
    }

    private void onLastWords(Address node, String words) {
        if (MISSING_FILE.stream().anyMatch(words::contains)) {
            missingFiles.add(node);
        }
    }

    @Override
    public ImmutableSet<Kind> kinds() {
        return Sets.immutableEnumSet(Kind.START, Kind.SEND, Kind.DELIVER, Kind.OBSERVATION);
    }

    @Override
    public boolean readsSizes() {
        return false;
    }

    /// A sentence that says so if all programs of a scenario have exited at their start.
    public Optional<String> sentence(Scenario scenario) {
        List<Address> programs = scenario.nodes(Group::runsPrograms).toList();
        if (!exitedAtStart.containsAll(programs)) {
            return Optional.empty();
        }
        String exits = switch (programs.size()) {
            case 1 -> "The program has exited at its start";
            case 2 -> "Both programs have exited at their start";
            default -> "All " + programs.size() + " programs have exited at their start";
        };
        String ending = programs.stream()
                .flatMap(node -> lastLine
                        .apply(node)
                        .map(line -> ". The last line of " + node.host() + " was '"
                                + Ascii.truncate(line.strip(), LINE_MAX, "...") + "'.")
                        .stream())
                .findFirst()
                .orElse(".");
        return Optional.of(exits + ending);
    }

    /// A warning that names the working directory of the first program that has missed a file.
    public Optional<String> missingFile(Programs programs) {
        return missingFiles.stream()
                .findFirst()
                .map(node -> node.host() + " did not find a file. Its working directory is "
                        + directory(programs.cwd(node.host())) + "; the key 'cwd' of its group changes that");
    }

    private static String directory(String cwd) {
        return (cwd.isEmpty() ? "" : "'" + cwd + "' in ") + "the group's folder (by default, the scenario's folder)";
    }
}
