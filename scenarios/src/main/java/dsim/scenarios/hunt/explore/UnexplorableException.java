package dsim.scenarios.hunt.explore;

import dsim.scenarios.yaml.Diagnostic;
import dsim.scenarios.yaml.DiagnosticFormatter;
import dsim.scenarios.yaml.Tree;
import java.util.List;

/// Thrown if a scenario is valid, but cannot be explored. The message shows the line to change.
public final class UnexplorableException extends RuntimeException {

    private static final long serialVersionUID = 1;

    UnexplorableException(Tree value, String sentence) {
        super(DiagnosticFormatter.of(List.of(new Diagnostic(value.place(), sentence)), "problem"));
    }
}
