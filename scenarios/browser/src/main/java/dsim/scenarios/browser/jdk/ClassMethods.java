package dsim.scenarios.browser.jdk;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.TypeVariable;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reflection, from a table that was generated on the JVM.
public final class ClassMethods {

    private static final TypeVariable<?>[] NONE = {};
    private static final Map<String, byte[]> RESOURCES = new HashMap<>();

    private ClassMethods() {}

    public static boolean isRecord(Class<?> type) {
        return type.getSuperclass() == Record.class;
    }

    public static boolean isSealed(Class<?> type) {
        return type.isInterface() && TypeTable.contains(type);
    }

    public static Class<?>[] getPermittedSubclasses(Class<?> type) {
        return TypeTable.permitted(type);
    }

    public static RecordComponent[] getRecordComponents(Class<?> type) {
        return TypeTable.components(type);
    }

    public static Module getModule(Class<?> type) {
        return new Module();
    }

    public static String getPackageName(Class<?> type) {
        return type.getName().substring(0, Math.max(0, type.getName().lastIndexOf('.')));
    }

    /// Finds files that the page has given with [#addResource].
    public static InputStream getResourceAsStream(Class<?> type, String name) {
        byte[] content = RESOURCES.get(getPackageName(type).replace('.', '/') + "/" + name);
        if (content == null) {
            throw new IllegalArgumentException("this page does not contain " + name
                    + ", which the scenario needs: 'dsim run SCENARIO --html FILE --live' writes one that does");
        }
        return new ByteArrayInputStream(content);
    }

    /// Adds a file, such as `dsim/algorithms/x/data.gz`.
    public static void addResource(String path, byte[] content) {
        RESOURCES.put(path, content);
    }

    /// Generic records are refused when the table is generated.
    public static TypeVariable<?>[] getTypeParameters(Class<?> type) {
        return NONE;
    }

    public static Constructor<?> getDeclaredConstructor(Class<?> type, Class<?>... parameters) {
        return new Constructor<>(TypeTable.numberOf(type), parameters);
    }

    /// The accessor of a record component, or the method `parse(String)` of a type of parameters.
    public static Method getMethod(Class<?> type, String name, Class<?>... parameters) throws NoSuchMethodException {
        if (parameters.length == 0) {
            for (RecordComponent component : TypeTable.components(type)) {
                if (component.getName().equals(name)) {
                    return component.getAccessor();
                }
            }
            throw new NoSuchMethodException(name);
        }
        int number = TypeTable.numberOf(type);
        return new Method(type) {
            @Override
            Object call(@Nullable Object target, Object... arguments) {
                return TypeTable.parse(number, (String) arguments[0]);
            }
        };
    }
}
