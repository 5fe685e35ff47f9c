package dsim.scenarios.browser.jdk;

import java.lang.reflect.InvocationTargetException;

/// Replaces [java.lang.reflect.Constructor], for the constructors of records.
public final class Constructor<T> {

    private final int type;
    private final Class<?>[] parameters;

    Constructor(int type, Class<?>... parameters) {
        this.type = type;
        this.parameters = parameters;
    }

    public void setAccessible(boolean isAccessible) {}

    public int getParameterCount() {
        return parameters.length;
    }

    public Class<?>[] getParameterTypes() {
        return parameters;
    }

    @SuppressWarnings("unchecked")
    public T newInstance(Object... arguments) throws InvocationTargetException {
        try {
            return (T) TypeTable.create(type, arguments);
        } catch (RuntimeException e) {
            throw new InvocationTargetException(e);
        }
    }
}
