package dsim.reports.print;

import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Section;
import dsim.document.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Merges the [Value.Fields] of a document into its JSON object.
final class FurtherFields {

    private FurtherFields() {}

    static void addTo(Map<String, Object> object, Document document) {
        for (Section section : document.sections()) {
            if (section instanceof Facts facts) {
                for (Facts.Fact fact : facts.facts()) {
                    if (fact.value() instanceof Value.Fields fields) {
                        merge(object, fields.members().get());
                    }
                }
            }
        }
    }

    private static void merge(Map<String, Object> object, Map<?, ?> further) {
        further.forEach((key, value) -> object.merge(key.toString(), value, FurtherFields::merged));
    }

    private static Object merged(Object present, Object further) {
        if (present instanceof Map<?, ?> members && further instanceof Map<?, ?> more) {
            Map<String, Object> all = new LinkedHashMap<>();
            merge(all, members);
            merge(all, more);
            return all;
        } else if (present instanceof List<?> items && further instanceof List<?> more) {
            List<Object> all = new ArrayList<>(items);
            for (int i = 0; i < Math.min(all.size(), more.size()); i++) {
                all.set(i, merged(all.get(i), more.get(i)));
            }
            return all;
        }
        return present;
    }
}
