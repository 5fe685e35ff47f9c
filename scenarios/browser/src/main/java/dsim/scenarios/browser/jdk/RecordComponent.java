package dsim.scenarios.browser.jdk;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/// Replaces [java.lang.reflect.RecordComponent].
public final class RecordComponent {

    private final Class<?> owner;
    private final String name;
    private final Type type;
    private final @Nullable Annotation declaration;
    private final Method accessor;

    RecordComponent(Class<?> owner, String name, Type type, @Nullable Annotation declaration, Method accessor) {
        this.owner = owner;
        this.name = name;
        this.type = type;
        this.declaration = declaration;
        this.accessor = accessor;
    }

    public Class<?> getDeclaringRecord() {
        return owner;
    }

    public String getName() {
        return name;
    }

    public Class<?> getType() {
        return type instanceof GenericType generic ? generic.getRawType() : (Class<?>) type;
    }

    public Type getGenericType() {
        return type;
    }

    public Method getAccessor() {
        return accessor;
    }

    public <A extends Annotation> @Nullable A getAnnotation(Class<A> annotation) {
        return declaration != null && declaration.annotationType() == annotation ? annotation.cast(declaration) : null;
    }
}
