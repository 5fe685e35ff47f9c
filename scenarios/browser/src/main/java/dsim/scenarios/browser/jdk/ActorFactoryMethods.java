package dsim.scenarios.browser.jdk;

import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Context;

/// Replaces methods of [ActorFactory], to know the actor of each node.
public final class ActorFactoryMethods {

    private ActorFactoryMethods() {}

    public static <M, T> Actor<M, T> create(ActorFactory<M, T> factory, Context<M, T> context) {
        Actor<M, T> actor = factory.create(context);
        ActorStates.CURRENT.put(context.self(), actor);
        return actor;
    }
}
