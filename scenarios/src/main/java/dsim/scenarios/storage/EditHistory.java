package dsim.scenarios.storage;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How the scenario of a record came about. With this, a further change gives the same run as all changes in one
/// command.
///
/// @param written the scenario with these edits, but without its defaults. Some defaults depend on other values, such
///     as the timeouts of a dialect, and they can follow a change only if they are not written out
/// @param original the scenario before any edit; empty if there are no edits, or if the record is of a release up to
///     0.17.0
public record EditHistory(ImmutableList<Edit> edits, String written, Optional<String> original) {

    ImmutableMap<String, Object> json() {
        ImmutableMap.Builder<String, Object> json = ImmutableMap.builder();
        json.put("edits", json(edits)).put("written", written);
        original.ifPresent(text -> json.put("original", text));
        return json.buildOrThrow();
    }

    /// The value of the field `edits`.
    public static List<ImmutableMap<String, String>> json(List<Edit> edits) {
        return Lists.transform(edits, EditHistory::json);
    }

    private static ImmutableMap<String, String> json(Edit edit) {
        return ImmutableMap.of(
                "path",
                edit.path(),
                "value",
                edit.text(),
                "author",
                edit.author() == Edit.Author.USER ? "user" : "dsim",
                "option",
                edit.given().option(),
                "argument",
                edit.given().value());
    }

    static EditHistory parse(Map<?, ?> json) throws BrokenRecordException {
        return new EditHistory(
                editsIn(json),
                JsonReader.text(json, "written"),
                json.get("original") instanceof String text ? Optional.of(text) : Optional.empty());
    }

    /// Parses the field `edits` of an object; empty if there is no such field.
    public static ImmutableList<Edit> editsIn(Map<?, ?> json) throws BrokenRecordException {
        ImmutableList.Builder<Edit> edits = ImmutableList.builder();
        for (Object each : json.get("edits") instanceof List<?> all ? all : List.of()) {
            if (!(each instanceof Map<?, ?> edit)) {
                throw new BrokenRecordException("each of its edits must be an object");
            }
            edits.add(new Edit(
                    JsonReader.text(edit, "author").equals("user") ? Edit.Author.USER : Edit.Author.DSIM,
                    new Edit.Given(JsonReader.text(edit, "option"), JsonReader.text(edit, "argument")),
                    JsonReader.text(edit, "path") + "=" + JsonReader.text(edit, "value")));
        }
        return edits.build();
    }
}
