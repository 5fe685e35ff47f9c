package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithm.Range;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.model.SeedRange;
import dsim.scenarios.request.editing.ParamOption;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/// The options and arguments that a record declares.
public final class DeclaredOptions<O extends Record> {

    /// Begins the value of an option that takes the one of another option; see [dsim.algorithm.Param#bare].
    private static final String BORROWED = "=";

    private final Class<O> record;
    private final ImmutableMap<ArgSpec, ParamOption> options;

    /// Adds the options of a record to a command.
    public DeclaredOptions(Class<O> record, CommandSpec spec) {
        this.record = record;
        this.options = ParamOption.of(record).stream()
                .collect(ImmutableMap.toImmutableMap(
                        param -> ParamSpecs.spec(param, ImmutableList.of(), byDefault(param)), param -> param));
        options.keySet().forEach(spec::add);
    }

    /// The default value for the help. Lists have no brackets on the command line.
    private static Optional<String> byDefault(ParamOption param) {
        return param.type() == boolean.class
                ? Optional.empty()
                : param.parameter()
                        .byDefault()
                        .map(value -> param.isList() ? value.replaceAll("[\\[\\] ]", "") : value);
    }

    /// The record with the values on the command line.
    ///
    /// @param ignored the options that count as not given
    /// @throws UsageException if a value is invalid, or the record rejects the values
    public O read(Console console, ParseResult parsed, List<String> ignored) {
        ImmutableMap.Builder<String, Tree> given = ImmutableMap.builder();
        ImmutableMap<ArgSpec, ArgSpec> borrowed = borrowed(parsed);
        options.forEach((option, param) -> {
            if (parsed.matchedArgs().contains(option)
                    && !borrowed.containsValue(option)
                    && !ignored.contains("--" + param.name())) {
                String text =
                        ModeOptions.text(borrowed.getOrDefault(option, option).getValue());
                if (param.name().equals("seeds") && param.type() == Range.class && SeedRange.isCount(text)) {
                    text = "1.." + OptionValues.seeds(text, Long.MAX_VALUE).size();
                }
                given.put(param.name(), new ParamReader(console, param).read(ModeOptions.label(option, parsed), text));
            }
        });
        try {
            return ModeOptions.record(record, given.buildOrThrow());
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /// The options without a value that take the one of another option, with that option.
    private ImmutableMap<ArgSpec, ArgSpec> borrowed(ParseResult parsed) {
        ImmutableMap.Builder<ArgSpec, ArgSpec> borrowed = ImmutableMap.builder();
        for (ArgSpec option : options.keySet()) {
            if (parsed.matchedArgs().contains(option)
                    && ModeOptions.text(option.getValue()).startsWith(BORROWED)) {
                String lender = "--" + ModeOptions.text(option.getValue()).substring(BORROWED.length());
                if (!parsed.hasMatchedOption(lender)) {
                    throw new UsageException(ModeOptions.label(option, parsed) + " needs a value, or " + lender);
                }
                borrowed.put(option, parsed.matchedOption(lender));
            }
        }
        return borrowed.buildOrThrow();
    }

    /// The part of the command line that sets these options.
    public ImmutableList<String> words(ParseResult parsed) {
        ImmutableList.Builder<String> words = ImmutableList.builder();
        for (ArgSpec option : options.keySet()) {
            if (parsed.matchedArgs().contains(option)) {
                if (option instanceof OptionSpec named) {
                    words.add(named.longestName());
                }
                if (option.type() != boolean.class
                        && !ModeOptions.text(option.getValue()).startsWith(BORROWED)) {
                    words.add(ModeOptions.text(option.getValue()));
                }
            }
        }
        return words.build();
    }
}
