package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.Edit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// The option `--set`.
public final class SetOption {

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "Overrides a value of the scenario, such as nodes.p.count=9.")
    private List<String> values = new ArrayList<>();

    public ImmutableList<String> values() {
        return ImmutableList.copyOf(values);
    }

    /// The options as they were given.
    public Stream<String> arguments() {
        return values.stream().flatMap(each -> Stream.of("--set", each));
    }

    public List<Edit> edits() {
        return values.stream().map(Edit::set).toList();
    }
}
