package dsim.scenarios.cli.option;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithm.Param;
import dsim.reports.table.CleanTable;
import dsim.reports.table.TableException;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Endpoint;
import dsim.scenarios.request.editing.ParamOption;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.TableReader;
import dsim.scenarios.workspace.InputFile;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.util.Optional;

/// Reads the value of a parameter from the command line, or from the file that the command line names.
record ParamReader(Console console, ParamOption param) {

    private static final int FILE_MEBIBYTES = 64;

    /// Parses and validates the value of the option.
    ///
    /// @param option the name by which the option was given
    /// @param given the text after the option, or the name of a file; lists are separated by commas or, in a file, by
    ///     lines
    /// @throws UsageException if the value is invalid
    Tree read(String option, String given) {
        String text = param.declaration().file() ? content(given) : given;
        String where = param.declaration().file() || param.isArgument() ? given : option + " " + given;
        Tree value;
        if (param.isList()) {
            boolean isAddressFile = param.declaration().file() && param.type() == Address.class;
            value = Tree.Listing.of(place(option), isAddressFile ? addresses(given, text) : entries(where, text));
        } else {
            value = leaf(where, text);
        }
        if (param.declaration().file()
                && value instanceof Tree.Listing list
                && list.items().isEmpty()) {
            throw new UsageException(
                    "'" + given + "' is empty; expected: " + param.declaration().value());
        }
        Diagnostics found = new Diagnostics();
        param.parameter().type().read(value, Scope.ofCommandLine(found));
        found.problems().stream().findFirst().ifPresent(problem -> {
            boolean isRangeForList = param.isList() && !param.declaration().file() && text.contains("..");
            boolean mayHaveDecimalComma =
                    param.isList() && param.declaration().unit() != Param.Unit.NONE && text.matches(".*[0-9],[0-9].*");
            throw new UsageException(where + ": " + problem.sentence()
                    + (isRangeForList ? " List the values, separated by commas." : "")
                    + (mayHaveDecimalComma ? " A comma separates values, and the decimal separator is a dot." : ""));
        });
        return value;
    }

    /// The value in a file, converted to the syntax of scenarios.
    private String content(String name) {
        if (name.matches("(?is)(magnet:\\?|https?://).*")) {
            throw new UsageException("magnet links and URLs are not supported; expected the name of a file: "
                    + param.declaration().value());
        }
        InputFile file = new InputFile(
                console,
                name,
                FILE_MEBIBYTES,
                "it holds: " + param.declaration().value());
        return param.type() == ByteString.class ? ByteString.of(file.bytes()).toHex() : cleaned(file);
    }

    /// The text of a file; as a [CleanTable] if the type of the parameter provides one.
    private String cleaned(InputFile file) {
        String text = file.text();
        try {
            Optional<CleanTable> table = TableReader.of(param.type()).map(reader -> reader.read(text));
            table.ifPresent(read -> console.report("read " + file.name() + ": " + read.summary()));
            return table.map(CleanTable::text).orElse(text);
        } catch (IllegalArgumentException e) {
            throw new UsageException(file.name() + ": " + e.getMessage());
        } catch (OutOfMemoryError _) {
            throw new UsageException(InputFile.outOfMemory(file.name()));
        }
    }

    private ImmutableList<Tree> addresses(String file, String text) {
        try {
            AddressList list = AddressList.parse(text);
            ImmutableList.Builder<Tree> entries = ImmutableList.builder();
            list.lines().forEach((address, line) -> entries.add(leaf(file + ":" + line, address)));
            if (!list.lines().isEmpty()) {
                console.report("read " + file + ": " + list.summary());
            }
            return entries.build();
        } catch (TableException e) {
            throw new UsageException(file + ": " + e.getMessage());
        }
    }

    private ImmutableList<Tree> entries(String where, String text) {
        ImmutableList.Builder<Tree> entries = ImmutableList.builder();
        int number = 0;
        for (String line : param.declaration().file()
                ? text.lines().toList()
                : Splitter.on(',').splitToList(text)) {
            number++;
            String entry = line.replaceFirst(param.declaration().file() ? "#.*" : "", "")
                    .strip();
            if (!entry.isEmpty()) {
                entries.add(leaf(param.declaration().file() ? where + ":" + number : where, entry));
            }
        }
        return entries.build();
    }

    private Tree leaf(String where, String text) {
        if (param.type() == Address.class && !param.isNone(text)) {
            Endpoint.check(where, text);
            return new Tree.Leaf(
                    place(where), Endpoint.destination(Address.parse(text)).toString(), true);
        }
        return new Tree.Leaf(place(where), text, true);
    }

    private static SourceRange place(String option) {
        return SourceRange.beginningOf(Source.commandLine(option));
    }
}
