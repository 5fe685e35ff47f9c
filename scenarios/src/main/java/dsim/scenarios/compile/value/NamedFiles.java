package dsim.scenarios.compile.value;

import dsim.reports.table.CleanTable;
import dsim.reports.table.SavedText;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.TableReader;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Reads the data files that a scenario names, such as measured latencies or the prices of a feed.
public final class NamedFiles {

    /// The key of the parameters of a group.
    public static final String PARAMS = "params";

    private NamedFiles() {}

    /// The content of a file; empty if there is a problem, which has been reported.
    ///
    /// @param place where the scenario names the file
    /// @param parser throws [IllegalArgumentException] if the text is wrong
    public static <T> Optional<T> read(String file, SourceRange place, Scope scope, Function<String, T> parser) {
        return readBytes(file, place, scope, bytes -> parser.apply(SavedText.decode(bytes)));
    }

    /// Like [#read], for a parser that decodes the file itself.
    public static <T> Optional<T> readBytes(String file, SourceRange place, Scope scope, Function<byte[], T> parser) {
        try {
            byte[] bytes = scope.files().read(path(file, place.origin(), scope.files()));
            if (bytes.length > ResourceLoader.MOST_BYTES) {
                return scope.refuse(place, "this file exceeds the limit of 16 MiB");
            }
            return Optional.of(parser.apply(bytes));
        } catch (IOException _) {
            return scope.refuse(place, "this file cannot be read");
        } catch (IllegalArgumentException e) {
            return scope.refuse(place, "this file: " + e.getMessage());
        }
    }

    /// The path of a file from the working directory: beside the scenario that names it if it is there, or else as
    /// given.
    private static String path(String file, Source scenario, ResourceLoader files) {
        String beside = scenario.kind() == Source.Kind.FILE ? beside(scenario.name(), file) : file;
        return exists(beside, files) ? beside : file;
    }

    /// Resolves a file name relative to the including file.
    public static String beside(String file, String other) {
        return other.startsWith("/") ? other : file.substring(0, file.lastIndexOf('/') + 1) + other;
    }

    private static boolean exists(String path, ResourceLoader files) {
        try {
            files.read(path);
            return true;
        } catch (IOException | IllegalArgumentException _) {
            return false;
        }
    }

    /// Replaces the file names in a group's parameters by the tables in these files, so that a replay does not need the
    /// files.
    ///
    /// @return whether all files could be read
    public static boolean includeTables(ConfigSchema<?> schema, Tree.Mapping params, Scope scope) {
        for (Map.Entry<Parameter<?>, TableReader> entry : schema.tables().entrySet()) {
            String key = entry.getKey().name();
            if (params.value(key).orElse(null) instanceof Tree.Leaf value
                    && isFileName(value, entry.getKey(), scope.files())) {
                Optional<CleanTable> table = read(value.text(), value.place(), scope, entry.getValue()::read);
                if (table.isEmpty()) {
                    return false;
                }
                if (!table.get().isPlain()) {
                    scope.diagnostics()
                            .warning(value.place(), "read " + table.get().summary());
                }
                params.put(
                        key,
                        params.keyPlace(key),
                        new Tree.Leaf(value.place(), table.get().text(), true));
            }
        }
        return true;
    }

    /// A line that is no valid table names a file. If it has a comma and there is no such file, it is a mistyped row.
    private static boolean isFileName(Tree.Leaf value, Parameter<?> parameter, ResourceLoader files) {
        String text = value.text();
        return !text.isEmpty()
                && !text.contains("\n")
                && parameter
                        .type()
                        .read(value, Scope.ofCommandLine(new Diagnostics()))
                        .isEmpty()
                && (!text.contains(",") || exists(path(text, value.place().origin(), files), files));
    }

    /// Gives each file of latencies in a written scenario its values from the resolved scenario. The file's path stays
    /// as a note.
    public static void copyLatencies(Tree resolved, Tree written, ResourceLoader files) {
        if (resolved instanceof Tree.Listing from && written instanceof Tree.Listing to) {
            for (int i = 0; i < Math.min(from.items().size(), to.items().size()); i++) {
                copyLatencies(from.items().get(i), to.items().get(i), files);
            }
        } else if (resolved instanceof Tree.Mapping from && written instanceof Tree.Mapping to) {
            if (to.text("dist").equals(Optional.of("empirical"))) {
                SourceRange place = to.valuePlace("file");
                to.text("file")
                        .ifPresent(file -> to.put(
                                "read-from", place, new Tree.Leaf(place, path(file, place.origin(), files), true)));
                to.remove("file");
                to.putAll(from.copy());
            } else {
                to.entries()
                        .forEach((key, entry) ->
                                from.value(key).ifPresent(value -> copyLatencies(value, entry.value(), files)));
            }
        }
    }

    /// Copies the included tables to the scenario as it was written, so that this scenario can be saved in any
    /// directory.
    public static void copyTables(Scenario scenario, Tree.Mapping resolved, Tree.Mapping written) {
        for (Group group : scenario.groups()) {
            params(written, group).ifPresent(params -> {
                for (Parameter<?> table :
                        ConfigSchema.of(group.algorithm().config()).tables().keySet()) {
                    String key = table.name();
                    if (params.value(key).isPresent()) {
                        params(resolved, group)
                                .flatMap(all -> all.value(key))
                                .ifPresent(value -> params.put(key, params.keyPlace(key), value));
                    }
                }
            });
        }
    }

    private static Optional<Tree.Mapping> params(Tree.Mapping scenario, Group group) {
        return Optional.ofNullable(scenario.mappingsIn("nodes").get(group.name()))
                .flatMap(mapping -> mapping.mapping(PARAMS));
    }
}
