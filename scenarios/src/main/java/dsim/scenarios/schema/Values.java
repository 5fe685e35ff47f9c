package dsim.scenarios.schema;

import com.google.common.collect.ImmutableMap;

/// The values of parameters by name. Equal if names and values are equal.
public record Values(ImmutableMap<String, Object> byName) {

    boolean contains(Parameter<?> field) {
        return byName.containsKey(field.name());
    }

    /// The value of a parameter.
    ///
    /// @throws IllegalArgumentException if there is no value for the parameter
    @SuppressWarnings("unchecked") // values are created by the type of their parameter
    public <T> T get(Parameter<T> field) {
        Object value = byName.get(field.name());
        if (value == null) {
            throw new IllegalArgumentException("no field '" + field.name() + "' among " + byName.keySet());
        }
        return (T) value;
    }

    /// These values, with another value for one parameter.
    public <T> Values with(Parameter<T> field, T value) {
        return new Values(ImmutableMap.<String, Object>builder()
                .putAll(byName)
                .put(field.name(), value)
                .buildKeepingLast());
    }

    @Override
    public String toString() {
        return byName.toString();
    }
}
