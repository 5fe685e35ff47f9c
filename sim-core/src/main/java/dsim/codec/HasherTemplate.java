package dsim.codec;

import java.lang.constant.ConstantDescs;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

/// The template of hidden classes, one for each record type, each with a method handle as its class data. Since the
/// method handle is a constant of its class, the just-in-time compiler can inline it. Never initialized itself.
final class HasherTemplate implements RecordCodec.Hasher {

    private static final MethodHandle HASH = classData();

    private static MethodHandle classData() {
        try {
            return MethodHandles.classData(MethodHandles.lookup(), ConstantDescs.DEFAULT_NAME, MethodHandle.class);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public long hash(long state, Object value) {
        try {
            return (long) HASH.invokeExact(state, value);
        } catch (Throwable e) {
            throw SchemaInspector.unchecked(e);
        }
    }
}
