package dsim.shape;

/** @deprecated use {@link dsim.codec.ByteSink} */
@Deprecated(since = "0.2.0")
public final class ByteSink extends dsim.codec.ByteSink {}
