package dsim.scenarios.browser.jdk;

import java.nio.ByteOrder;

/// Replaces [java.lang.invoke.MethodHandles].
public final class MethodHandles {

    private static final Lookup LOOKUP = new Lookup();

    private MethodHandles() {}

    public static Lookup lookup() {
        return LOOKUP;
    }

    public static Lookup privateLookupIn(Class<?> type, Lookup caller) {
        return LOOKUP;
    }

    public static VarHandle byteArrayViewVarHandle(Class<?> array, ByteOrder order) {
        return new VarHandle();
    }

    /// Replaces [java.lang.invoke.MethodHandles.Lookup].
    public static final class Lookup {

        private Lookup() {}

        public MethodHandle unreflect(Method method) {
            return new MethodHandle(method::call);
        }

        public MethodHandle findConstructor(Class<?> type, MethodType signature) {
            int number = TypeTable.numberOf(type);
            return new MethodHandle(arguments -> TypeTable.create(number, (Object[]) arguments));
        }
    }
}
