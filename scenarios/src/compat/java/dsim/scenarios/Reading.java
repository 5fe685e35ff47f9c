package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.yaml.Diagnostic;
import java.util.Optional;

/** @deprecated use {@link dsim.scenarios.model.Scenario#parse} */
@Deprecated(since = "0.2.0")
public record Reading(Optional<Scenario> scenario, ParseResult current) {

    public ImmutableList<Diagnostic> problems() {
        return current.problems();
    }

    public ImmutableList<Diagnostic> warnings() {
        return current.warnings();
    }

    public Optional<String> resolved() {
        return current.resolved();
    }

    public Optional<String> definition() {
        return current.definition();
    }

    public String problemReport() {
        return current.problemReport();
    }

    public String warningReport() {
        return current.warningReport();
    }

    public Scenario orThrow() {
        return scenario.orElseThrow(() -> new IllegalArgumentException(problemReport()));
    }
}
