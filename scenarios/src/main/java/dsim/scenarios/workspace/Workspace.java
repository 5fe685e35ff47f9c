package dsim.scenarios.workspace;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.storage.Build;
import dsim.scenarios.yaml.Diagnostic;
import java.nio.file.Path;
import java.util.List;

/// The place in which a command works. It has neither streams nor a screen: results are returned to the command, which
/// prints them.
public interface Workspace {

    /// The working directory.
    Path directory();

    /// The environment variables.
    ImmutableMap<String, String> environment();

    AlgorithmRegistry algorithms();

    Inputs inputs();

    Invocation call();

    /// Tells the user something that is no part of the result.
    void report(String sentence);

    /// Shows the user some places in a scenario.
    ///
    /// @param noun `problem` or `warning`
    void report(List<Diagnostic> found, String noun);

    /// The build of dsim and of its algorithms.
    default Build build() {
        return CodeFingerprint.of(algorithms());
    }

    /// A refusal that offers another command.
    default UsageException refusal(String sentence, Iterable<String> arguments) {
        return new UsageException(
                sentence, ImmutableList.of(call().with(arguments).toString()));
    }
}
