package dsim.scenarios.cli.run;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.console.LogFormat;
import dsim.scenarios.cli.option.DebugOption;
import dsim.scenarios.cli.option.NarrationOptions;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.replay.Consent;
import dsim.scenarios.request.Request;
import java.nio.file.Path;
import java.util.Optional;

/// The arguments of `run`, after they have been read and checked.
///
/// @param request the scenario's source, with the user's changes
/// @param reading the compiled request, with its warnings
/// @param scenario the scenario to simulate, which ends at `--until`
/// @param consent whether the user allows the programs of a saved run to execute
/// @param out the directory for the record, if the user has named one
record RunArguments(
        Request request,
        ParseResult reading,
        Scenario scenario,
        Consent consent,
        Optional<Path> out,
        LogFormat log,
        NarrationOptions story,
        ReportOptions files,
        DebugOption debug) {

    /// Whether standard output carries the log as JSON, so that the report must go to standard error.
    boolean printsJsonLog() {
        return printsJsonLog(log, out);
    }

    static boolean printsJsonLog(LogFormat log, Optional<Path> out) {
        return log == LogFormat.JSON && out.isEmpty();
    }

    /// Returns the words of the command that repeats this run, followed by `more`.
    ImmutableList<String> again(String... more) {
        return request.command(consent, more);
    }
}
