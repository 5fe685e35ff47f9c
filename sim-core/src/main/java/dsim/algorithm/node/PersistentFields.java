package dsim.algorithm.node;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.algorithm.Node;
import dsim.codec.Copies;
import dsim.codec.Schema;
import java.lang.reflect.Field;
import java.util.Optional;

/// Encodes and restores the fields of a class that have the annotation [Node.Persistent].
final class PersistentFields {

    /// The encodings of the fields; empty for `null`. Digests and recordings cover this record: it is a stored format.
    record Encoded(ImmutableList<Optional<ByteString>> values) {
        @Override
        public String toString() {
            return "its persistent fields";
        }
    }

    private final ImmutableList<Field> fields;
    private final ImmutableList<Schema> schemas;

    /// Finds the fields.
    ///
    /// @throws IllegalArgumentException if a field has a type that cannot be stored
    PersistentFields(Class<?> type) {
        this.fields = FieldText.fieldsOf(type).stream()
                .filter(field -> field.isAnnotationPresent(Node.Persistent.class))
                .collect(ImmutableList.toImmutableList());
        this.schemas = fields.stream().map(Copies::schemaOf).collect(ImmutableList.toImmutableList());
    }

    boolean isEmpty() {
        return fields.isEmpty();
    }

    Encoded encode(Node<?> node) {
        ImmutableList.Builder<Optional<ByteString>> values = ImmutableList.builder();
        for (int i = 0; i < fields.size(); i++) {
            try {
                values.add(Optional.ofNullable(FieldText.read(fields.get(i), node))
                        .map(schemas.get(i)::encode)
                        .map(ByteString::of));
            } catch (IllegalArgumentException e) {
                RuntimeException named = new IllegalArgumentException(
                        "the field '" + fields.get(i).getName() + "' cannot be stored: " + e.getMessage());
                named.setStackTrace(new StackTraceElement[0]); // none of the user's methods is running
                throw named;
            }
        }
        return new Encoded(values.build());
    }

    void restore(Node<?> node, Encoded encoded) {
        for (int i = 0; i < fields.size(); i++) {
            Optional<byte[]> bytes = encoded.values().get(i).map(ByteString::toByteArray);
            try {
                fields.get(i).set(node, bytes.map(schemas.get(i)::decode).orElse(null));
            } catch (IllegalAccessException e) {
                throw new AssertionError(e);
            }
        }
    }
}
