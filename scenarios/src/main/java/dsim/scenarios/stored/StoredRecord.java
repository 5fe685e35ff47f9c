package dsim.scenarios.stored;

import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.run.JsonReader;
import dsim.scenarios.run.RunRecord;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.stored.migration.DefinitionMigration;
import dsim.scenarios.stored.migration.RecordMigration;
import dsim.scenarios.yaml.TextFile;
import java.util.Map;

/**
 * The file {@code run.json} of any release.
 *
 * @param text the content of the file
 * @param fields its fields under their current names
 */
public record StoredRecord(String text, Map<?, ?> fields, Origin origin) {

    private static final String FORMAT = "format";

    /** The content of a new file. */
    public static String print(Build build, RunRecord record, RunResult result, long wallMillis) {
        return record.text(
                result, wallMillis, Origin.of(build, result.scenario()).json(FORMAT));
    }

    /**
     * Reads a file as far as all releases agree, later ones included.
     *
     * @throws BrokenRecordException if it is not a record
     */
    public static StoredRecord parse(byte[] content) throws BrokenRecordException {
        String text = TextFile.decodeLenient(content);
        Map<?, ?> fields = RecordMigration.record(JsonReader.object(text));
        return new StoredRecord(text, fields, Origin.parse(fields, FORMAT));
    }

    /** Whether the record is of a release that had only the simple model of TCP. */
    public boolean predatesTcpModels() {
        return !DefinitionMigration.namesTcpModel(String.valueOf(fields.get("definition")));
    }

    public Results results() {
        return Results.of(fields);
    }

    /** Whether the file has a hash. Without one, nothing shows whether it was modified. */
    public boolean isHashed() {
        return fields.containsKey("sha256");
    }

    /** Whether its hash proves that the file was modified. */
    public boolean isModified() {
        return (isHashed() || origin.isAlwaysHashed()) && !RunRecord.isIntact(text, true);
    }

    /** Whether the record has random faults, and is of a release up to 0.7.0. */
    public boolean predatesChaosEditions() {
        return DefinitionMigration.lacksChaosEdition(String.valueOf(fields.get("definition")));
    }
}
