package dsim.scenarios.storage;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.reports.table.SavedText;
import dsim.scenarios.compile.Changes;
import dsim.scenarios.compile.RemovedChecks;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.run.record.RunRecord;
import dsim.scenarios.storage.migration.DefinitionMigration;
import dsim.scenarios.storage.migration.RecordMigration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The file `run.json` of any release. Beside the results of the run, it has these fields:
///
/// - `format`, `dsim`, `build` and `revisions`: see [Origin].
/// - `definition`: the scenario as YAML, with all defaults.
/// - `overrides` and `setAside`: the changes, and the checks that they have removed; absent if there are none.
/// - `shipped`: true if the scenario came with dsim; absent otherwise.
/// - `history`: see [EditHistory].
/// - `untilNanos`: the value of `--until`, or null.
/// - `marks`: the digest's `states`, in 16 hexadecimal digits each, after every `interval` events.
/// - `sha256`: the hash of the file, computed while this field is still empty.
///
/// @param text the content of the file
/// @param fields its fields under their current names
public record StoredRecord(String text, Map<?, ?> fields, Origin origin) {

    private static final String FORMAT = "format";
    private static final String OVERRIDES = "overrides";
    private static final String SET_ASIDE = "setAside";
    private static final String SHIPPED = "shipped";
    private static final String HISTORY = "history";

    /// The content of a new file.
    ///
    /// @param setAside the checks that the changes have removed from the definition
    public static String print(
            Build build,
            RunRecord record,
            Changes changes,
            EditHistory history,
            RemovedChecks setAside,
            RunResult result,
            long wallMillis) {
        Map<String, Object> first =
                new LinkedHashMap<>(Origin.of(build, result.scenario()).json(FORMAT));
        if (!changes.values().isEmpty()) {
            first.put(OVERRIDES, changes.values());
        }
        if (!setAside.checks().isEmpty()) {
            first.put(SET_ASIDE, setAside.checks().asList());
        }
        if (setAside.isShipped()) {
            first.put(SHIPPED, true);
        }
        first.put(HISTORY, history.json());
        return record.text(result, wallMillis, first);
    }

    /// Reads a file as far as all releases agree, later ones included.
    ///
    /// @throws BrokenRecordException if it is not a record
    public static StoredRecord parse(byte[] content) throws BrokenRecordException {
        String text = SavedText.decodeLenient(content);
        Map<?, ?> fields = RecordMigration.record(JsonReader.object(text));
        return new StoredRecord(text, fields, Origin.parse(fields, FORMAT));
    }

    /// The scenario as it is stored, before any migration.
    public String definition() {
        return String.valueOf(fields.get("definition"));
    }

    /// Whether the record is of a release that had only the simple model of TCP.
    public boolean predatesTcpModels() {
        return DefinitionMigration.lacks(definition(), "network", "tcp");
    }

    /// What the command line had changed in the scenario; empty if the record is of a release that did not store this.
    public Optional<Changes> changes() {
        ImmutableMap.Builder<String, String> values = ImmutableMap.builder();
        if (fields.get(OVERRIDES) instanceof Map<?, ?> overrides) {
            overrides.forEach((path, value) -> values.put(String.valueOf(path), String.valueOf(value)));
        }
        return new Build("0.9.0", "").isLaterThan(origin.build())
                ? Optional.empty()
                : Optional.of(new Changes(values.buildOrThrow()));
    }

    /// The edits and the written scenario; empty if the record is of a release up to 0.12.0.
    public Optional<EditHistory> history() throws BrokenRecordException {
        return fields.get(HISTORY) instanceof Map<?, ?> history
                ? Optional.of(EditHistory.parse(history))
                : Optional.empty();
    }

    /// The checks that the run did not judge, because its scenario was changed.
    public RemovedChecks setAside() {
        ImmutableSet<String> names = fields.get(SET_ASIDE) instanceof List<?> checks
                ? checks.stream().map(String::valueOf).collect(ImmutableSet.toImmutableSet())
                : ImmutableSet.of();
        return new RemovedChecks(names, Boolean.TRUE.equals(fields.get(SHIPPED)));
    }

    public Results results() {
        return Results.of(fields);
    }

    /// Whether the file has a hash. Without one, nothing shows whether it was modified.
    public boolean isHashed() {
        return fields.containsKey("sha256");
    }

    /// Whether its hash proves that the file was modified.
    public boolean isModified() {
        return (isHashed() || origin.isAlwaysHashed()) && !RunRecord.isIntact(text);
    }

    /// Whether the record has random faults, and is of a release up to 0.7.0.
    public boolean predatesChaosEditions() {
        return DefinitionMigration.lacks(definition(), "chaos", "edition");
    }
}
