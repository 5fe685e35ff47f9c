package dsim.shape;

/** @deprecated use {@link dsim.codec.ByteSink} */
@Deprecated
public final class ByteSink extends dsim.codec.ByteSink {}
