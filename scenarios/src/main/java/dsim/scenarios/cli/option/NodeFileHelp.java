package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.reports.print.PlainText;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.nodes.NodeGroups;
import dsim.scenarios.registry.NodeFile;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.request.editing.ParamOption;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.yaml.CodeUse;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/// Describes the algorithm in a Java file, for `explain FILE.java` and `run FILE.java --help`. Neither runs its code.
public final class NodeFileHelp {

    private NodeFileHelp() {}

    /// The file's parameters as options. A parameter that has the name of one of dsim's options needs `--set`.
    static PlainText options(Console console, CommandSpec command, String path) {
        NodeFile file =
                load(console, Resolver.forReading(console).scenario(path).unchanged());
        PlainText page = new PlainText(console.screen().width());
        List<ImmutableList<String>> rows =
                Lists.transform(ParamOption.of(file.algorithm().config()), parameter -> {
                    String option = "--" + parameter.name();
                    boolean isTaken =
                            Spellings.has(command, option) && !ParameterOptions.isDeclared(command.findOption(option));
                    String usage = isTaken ? "--set nodes.n.params." + parameter.name() + "=" : option + " ";
                    return ImmutableList.of("  " + usage + parameter.placeholder(), meaning(parameter.parameter()));
                });
        if (!rows.isEmpty()) {
            page.line("Parameters of " + file.source().fileName() + ":");
            PlainText.columns(rows, console.screen().width()).forEach(page::line);
            page.line("");
        }
        return page;
    }

    /// Adds the parameters, messages, checks and metrics of the file, and the scenario that it stands for.
    public static void explain(PlainText page, Console console, Request request) {
        NodeFile file = load(console, request);
        page.line(request.name() + " is an algorithm in one file.").gap();
        page.table(
                "parameter",
                ParamOption.of(file.algorithm().config()).stream()
                        .map(parameter -> ImmutableList.of(parameter.name(), meaning(parameter.parameter())))
                        .collect(ImmutableList.toImmutableList()));
        page.paragraph("message", String.join(", ", file.algorithm().messageTypes()));
        page.paragraph(
                "check",
                String.join(
                        ", ",
                        Stream.concat(file.automaticChecks().stream(), file.checks().stream())
                                .map(check -> check.name() + " (" + check.when() + ")")
                                .toList()));
        page.paragraph("metric", String.join(", ", file.metrics()));
        page.gap().line("It stands for this scenario:").gap();
        request.original().orElseThrow().lines().forEach(line -> page.line("    " + line));
        page.gap()
                .rows(
                        "next",
                        ImmutableList.of(
                                console.call().with("run", request.name()).toString()));
    }

    /// Loads the file without reading its whole scenario, which is invalid while a required parameter has no value.
    private static NodeFile load(Console console, Request request) {
        request.tree(); // reports the errors of the file
        Diagnostics none = new Diagnostics();
        SourceRange place = SourceRange.beginningOf(Source.commandLine(request.name()));
        return NodeGroups.read(request.name(), place, request.source().files(), none)
                .flatMap(source -> console.algorithms().nodeFiles().load(source, CodeUse.READ, place, none))
                .orElseThrow();
    }

    private static String meaning(Parameter<?> parameter) {
        return parameter.doc()
                + parameter
                        .byDefault()
                        .map(value -> " (default: " + value + ")")
                        .orElse("");
    }
}
