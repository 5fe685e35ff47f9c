package dsim.scenarios.browser.jdk;

import com.google.common.collect.ImmutableList;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;

/// A type with type arguments.
record GenericType(Class<?> type, ImmutableList<Type> arguments) implements ParameterizedType {

    @Override
    public Class<?> getRawType() {
        return type;
    }

    @Override
    public Type[] getActualTypeArguments() {
        return arguments.toArray(Type[]::new);
    }

    @Override
    public Type getOwnerType() {
        throw new UnsupportedOperationException();
    }

    @Override
    public String getTypeName() {
        return type.getTypeName();
    }
}
