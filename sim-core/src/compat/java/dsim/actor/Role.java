package dsim.actor;

/** @deprecated use {@link ActorFactory} */
@Deprecated(since = "0.2.0")
@FunctionalInterface
public interface Role<M, T> extends ActorFactory<M, T> {

    Actor<M, T> play(Context<M, T> context);

    @Override
    default Actor<M, T> create(Context<M, T> context) {
        return play(context);
    }
}
