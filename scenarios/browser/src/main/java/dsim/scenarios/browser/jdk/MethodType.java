package dsim.scenarios.browser.jdk;

/// Replaces [java.lang.invoke.MethodType], which nothing reads.
public final class MethodType {

    private static final MethodType ANY = new MethodType();

    private MethodType() {}

    public static MethodType methodType(Class<?> result, Class<?>... parameters) {
        return ANY;
    }

    public static MethodType methodType(Class<?> result, Class<?> parameter) {
        return ANY;
    }
}
