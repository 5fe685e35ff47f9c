package dsim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.HostContext;
import dsim.codec.RecordTransport;
import dsim.live.control.Script;
import dsim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequestBaseTest {

    record Ping() {}

    /// A user's program may keep this number in an int, or take 0 for the first start.
    @Test
    void beginsAtZeroInEveryProcess() {
        List<Long> bases = new ArrayList<>();
        ActorFactory<Ping, Void> factory = context -> new Actor<>() {
            @Override
            public void onStart() {
                bases.add(context.requestBase());
                bases.add(HostContext.of(context).processBase());
            }

            @Override
            public void onMessage(Address from, Ping message) {}
        };
        LiveReplay replay = new LiveReplay(Seed.of(1));
        replay.follow(new Script(ImmutableList.of(), ImmutableList.of(), Optional.empty(), true, 7));
        replay.add("n", Address.of("127.0.0.1", 7001), RecordTransport.datagram(Ping.class), factory);

        replay.replay(new Step("n", 0, new Input.Start(), Optional.empty(), ImmutableList.of()), Optional.empty());

        assertEquals(List.of(0L, 7L), bases);
    }
}
