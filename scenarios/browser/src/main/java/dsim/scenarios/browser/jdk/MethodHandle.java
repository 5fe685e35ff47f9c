package dsim.scenarios.browser.jdk;

import java.util.function.UnaryOperator;

/// Replaces [java.lang.invoke.MethodHandle], with one parameter.
public final class MethodHandle {

    private final UnaryOperator<Object> call;

    MethodHandle(UnaryOperator<Object> call) {
        this.call = call;
    }

    public MethodHandle asType(MethodType type) {
        return this;
    }

    public MethodHandle asSpreader(Class<?> array, int length) {
        return this;
    }

    public Object invokeExact(Object argument) {
        return call.apply(argument);
    }

    public Object invokeExact(Object[] arguments) {
        return call.apply(arguments);
    }
}
