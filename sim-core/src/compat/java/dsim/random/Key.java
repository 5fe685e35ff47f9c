package dsim.random;

/** @deprecated use {@link StreamKey} */
@Deprecated(since = "0.2.0")
public sealed interface Key permits StreamKey {

    static StreamKey of(Seed seed, String name) {
        return StreamKey.of(seed, name);
    }

    StreamKey with(long part);

    StreamKey with(String part);

    long at(long index);

    long at(long a, long b, long c);

    long answer(long draw);
}
