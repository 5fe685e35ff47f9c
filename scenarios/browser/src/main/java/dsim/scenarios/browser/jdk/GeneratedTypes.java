package dsim.scenarios.browser.jdk;

import org.jspecify.annotations.Nullable;

/// A part of [TypeTable]: the types of an algorithm, or those that several ones share. The build generates the
/// subclasses.
public abstract class GeneratedTypes {

    /// The classes.
    abstract Class<?>[] types();

    /// The numbers of these types in the whole table.
    abstract int[] numbers();

    /// For each of these types, its components or its permitted subtypes.
    abstract String[] descriptions();

    /// Calls the accessor with a number.
    abstract Object get(int component, @Nullable Object value);

    /// Calls the constructor of a record.
    abstract Object create(int index, Object... components);

    /// Calls `parse(String)` of a type.
    abstract Object parse(int index, String text);
}
