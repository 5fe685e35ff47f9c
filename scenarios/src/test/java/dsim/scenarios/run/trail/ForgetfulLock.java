package dsim.scenarios.run.trail;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.Algorithm;
import dsim.algorithm.GroupContext;
import dsim.check.Property;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Ricart and Agrawala's lock with a bug: a node does not store the clock that it learns from a request.
final class ForgetfulLock implements Actor<ForgetfulLock.Message, ForgetfulLock.Timer> {

    public record Config() {}

    public sealed interface Message {}

    public record Request(long stamp) implements Message {}

    public record Reply(long stamp) implements Message {}

    public enum Timer {
        WANT,
        RETRY,
        LEAVE
    }

    static final Algorithm<?, ?, ?> ALGORITHM = Algorithm.named("lock", Config.class, Message.class, ForgetfulLock::new)
            .summary("a lock")
            .check("mutual-exclusion", "one holder", _ -> Property.mutualExclusion())
            .build();

    private final GroupContext<Config> group;
    private final Context<Message, Timer> context;
    private final Set<Address> missing = new TreeSet<>();
    private final Map<Address, Long> deferred = new TreeMap<>();
    private long clock;
    private long stamp;
    private boolean holds;

    private ForgetfulLock(GroupContext<Config> group, Context<Message, Timer> context) {
        this.group = group;
        this.context = context;
    }

    @Override
    public void onStart() {
        clock = (Long) context.restoredState().orElse(0L);
        think();
    }

    private void think() {
        context.setTimer(Timer.WANT, Duration.ofMillis(context.random("think").below(500)));
    }

    @Override
    public void onTimer(Timer timer) {
        if (timer == Timer.LEAVE) {
            holds = false;
            context.emit(new Property.Released("lock"));
            deferred.forEach((node, asked) -> context.send(node, new Reply(asked)));
            deferred.clear();
            think();
            return;
        } else if (timer == Timer.WANT) {
            missing.addAll(group.allNodes());
            missing.remove(context.self());
            stamp = ++clock;
            context.persist(stamp);
        }
        missing.forEach(node -> context.send(node, new Request(stamp)));
        context.setTimer(Timer.RETRY, Duration.ofMillis(300));
    }

    @Override
    public void onMessage(Address from, Message message) {
        if (message instanceof Request request) {
            clock = Math.max(clock, request.stamp());
            boolean isFirst = stamp < request.stamp()
                    || (stamp == request.stamp() && context.self().compareTo(from) < 0);
            if (holds || (!missing.isEmpty() && isFirst)) {
                deferred.merge(from, request.stamp(), Math::max);
            } else {
                context.send(from, new Reply(request.stamp()));
            }
        } else if (message.equals(new Reply(stamp)) && missing.remove(from) && missing.isEmpty()) {
            holds = true;
            context.cancelTimer(Timer.RETRY);
            context.emit(new Property.Acquired("lock"));
            context.setTimer(Timer.LEAVE, Duration.ofMillis(50));
        }
    }
}
