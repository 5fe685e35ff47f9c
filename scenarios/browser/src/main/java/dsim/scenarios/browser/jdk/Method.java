package dsim.scenarios.browser.jdk;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/// Replaces [java.lang.reflect.Method]: a generated call.
public abstract class Method {

    private final Class<?> result;

    Method(Class<?> result) {
        this.result = result;
    }

    public Class<?> getReturnType() {
        return result;
    }

    public int getModifiers() {
        return Modifier.PUBLIC | Modifier.STATIC;
    }

    public void setAccessible(boolean isAccessible) {}

    public Object invoke(@Nullable Object target, Object... arguments) throws InvocationTargetException {
        try {
            return call(target, arguments);
        } catch (RuntimeException e) {
            throw new InvocationTargetException(e);
        }
    }

    abstract Object call(@Nullable Object target, Object... arguments);
}
