package dsim.scenarios.request;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.advice.LimitedInSize;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.compile.ShortFault;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.workspace.InputFile;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Compiles the requests of one command, and tells the user about their errors and surprises. It gives each warning
/// once.
public final class RequestReader {

    private final Workspace workspace;
    private final ScenarioReader compiler;
    private final Set<String> warnings = new LinkedHashSet<>();
    private boolean hasReported;
    private boolean isSilent;

    public RequestReader(Workspace workspace, ScenarioReader compiler) {
        this.workspace = workspace;
        this.compiler = compiler;
    }

    RequestReader silent() {
        RequestReader silent = new RequestReader(workspace, compiler);
        silent.isSilent = true;
        return silent;
    }

    ParseResult read(Request request) {
        RunSource source = request.source();
        return InputFile.parsed(request.name(), () -> compiler.read(source.file(), source.files(), request.overrides()))
                .withSetAside(source.setAside());
    }

    Optional<Tree.Mapping> tree(Request request) {
        return compiler.tree(request.source().file(), request.source().files(), request.overrides());
    }

    /// In a grid, an added fault need not suit every point, so it is not compared with the starts and the workload.
    ParseResult valid(Request request, boolean isOfGrid) {
        ParseResult reading = request.read();
        OptionErrors.refuse(request, reading);
        try {
            report(reading);
        } catch (UsageException e) {
            throw SettingGuess.withWholePaths(workspace, request).orElse(e);
        }
        MisspeltNames.refuse(request);
        checkFaults(request, reading.orThrow(), isOfGrid);
        return reading;
    }

    /// Reports the errors of a scenario. Its warnings are reported only if it is the command's first scenario.
    ///
    /// @throws UsageException if there are errors
    public Scenario report(ParseResult reading) {
        if (isSilent) {
            return reading.scenario().orElseThrow(() -> new UsageException(""));
        }
        workspace.report(reading.problems(), "problem");
        workspace.report(hasReported ? List.of() : reading.warnings(), "warning");
        hasReported = true;
        Scenario scenario = reading.scenario().orElseThrow(() -> new UsageException(""));
        workspace.inputs().run(scenario);
        warnOfSize(scenario);
        return scenario;
    }

    /// Warns if an algorithm cannot do its job with so many nodes.
    public void warnOfSize(Scenario scenario) {
        for (Group group : scenario.groups()) {
            if (group.program().config() instanceof LimitedInSize config) {
                config.warningFor(scenario.deployment(group.algorithm()).nodes().size())
                        .ifPresent(this::warn);
            }
        }
    }

    private void checkFaults(Request request, Scenario scenario, boolean isOfGrid) {
        List<Edit> set = request.newEdits().stream()
                .filter(edit -> edit.given().option().equals(Edit.SET))
                .toList();
        if (set.stream().anyMatch(edit -> edit.path().equals("faults"))) {
            FaultPlan.replaced(
                            request.unchanged().tree(),
                            request.unchanged().with(set).tree())
                    .ifPresent(this::warn);
        }
        if (!isOfGrid) {
            request.edits()
                    .forEach(edit -> edit.fault().ifPresent(fault -> {
                        refuseCrashBeforeStart(
                                edit.given(), fault.renamed(word -> NodeNumbers.name(word, request.tree())), scenario);
                        FaultPlan.afterLastRequest(scenario, fault).ifPresent(this::warn);
                    }));
        }
    }

    /// A node that has not started cannot crash, so the refusal offers the first moment at which it can.
    private void refuseCrashBeforeStart(Edit.Given given, ShortFault fault, Scenario scenario) {
        Optional<Duration> start = FaultPlan.startAfter(fault, scenario);
        if (fault.option() == ShortOption.CRASH && start.isPresent()) {
            String time = ValueTypes.text(start.get().plusNanos(1000));
            ShortFault later = new ShortFault(fault.option(), fault.nodes(), time, fault.lasting());
            throw new UsageException(
                    given + ": a node can crash only after its start at " + ValueTypes.text(start.get())
                            + ". To let it join late, use --set nodes."
                            + fault.nodes().getFirst() + ".start=TIME. To crash it as soon as it has started:",
                    ImmutableList.of(ShortSettings.commandWith(workspace, given, List.of(later.text()))));
        }
    }

    /// Warns if the time at which an option stops the run cuts off an added fault, or something that was postponed.
    public void warnOfCut(Request request, Scenario scenario, Duration end) {
        RunLength.faults(request.edits()).stream()
                .filter(fault -> FaultPlan.end(fault).compareTo(end) > 0)
                .forEach(fault -> warn("the run ends at " + ValueTypes.text(end) + ", before "
                        + (FaultPlan.begin(fault).compareTo(end) > 0 ? "" : "the end of ")
                        + fault.option().flag() + " " + fault.text()));
        FaultPlan.postponedBeyond(end, request.tree(), scenario).ifPresent(this::warn);
    }

    public void warnOfReplaced(Edit edit, Edit.Given replacement) {
        warn(edit.given() + " has no effect, because " + replacement + " replaces it");
    }

    public void warn(String warning) {
        if (warnings.add(warning) && !isSilent) {
            workspace.report(warning);
        }
    }

    /// The warnings that are not about a place in the scenario.
    public ImmutableList<String> warnings() {
        return ImmutableList.copyOf(warnings);
    }
}
