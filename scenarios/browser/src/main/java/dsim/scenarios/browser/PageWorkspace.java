package dsim.scenarios.browser;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.workspace.Inputs;
import dsim.scenarios.workspace.Invocation;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.Diagnostic;
import dsim.scenarios.yaml.DiagnosticFormatter;
import java.nio.file.Path;
import java.util.List;

/// The workspace of one run in a page, which has no files.
///
/// @param reports collects what a command would print to standard error
record PageWorkspace(AlgorithmRegistry algorithms, Inputs inputs, StringBuilder reports) implements Workspace {

    PageWorkspace(AlgorithmRegistry algorithms) {
        this(algorithms, new Inputs(), new StringBuilder());
    }

    @Override
    public Path directory() {
        throw new UnsupportedOperationException("a page has no files");
    }

    @Override
    public ImmutableMap<String, String> environment() {
        return ImmutableMap.of();
    }

    @Override
    public Invocation call() {
        return Invocation.byName();
    }

    @Override
    public void report(String sentence) {
        reports.append(sentence).append('\n');
    }

    @Override
    public void report(List<Diagnostic> found, String noun) {
        reports.append(DiagnosticFormatter.of(found, noun));
    }
}
