package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.Algorithm;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import java.time.Duration;

/** An algorithm that violates determinism as its parameter says, from one second of virtual time on. */
public final class Gremlins {

    /** What gremlins say. */
    record Word(int number) {}

    /** What they wait for. */
    enum Wait {
        FOR_MISCHIEF
    }

    /** What they do. */
    enum Mischief {
        /** None: each node sends a number to all others once a second. */
        NONE,
        /** The order of sending depends on identity hashes. */
        ORDERS_BY_IDENTITY,
        /** The last of the group throws. */
        THROWS,
        /** A message to itself, for ever. */
        NEVER_RESTS
    }

    private record Config(
            @Param(value = "what they do", byDefault = "none")
            Mischief mischief,

            @Param(value = "how messages travel", byDefault = "datagram")
            Transport.Kind transport) {}

    private static final Transport<Word> DATAGRAMS = RecordTransport.datagram(Word.class);
    private static final Transport<Word> STREAMS = RecordTransport.stream(Word.class);

    /** The shipped algorithms, and this one. */
    static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.of(ImmutableList.<Algorithm<?, ?, ?>>builder()
            .addAll(AlgorithmRegistry.ofClassPath().algorithms())
            .add(Algorithm.named("gremlins", Config.class, Word.class, Gremlin::new)
                    .summary("goes wrong")
                    .transport(config -> config.transport() == Transport.Kind.STREAM ? STREAMS : DATAGRAMS)
                    .build())
            .build());

    private Gremlins() {}

    public static Scenario scenario(String name, String yaml) {
        return new ScenarioReader(REGISTRY).read(name + ".yaml", yaml).orThrow();
    }

    /** A receiver of numbers, compared by object identity. */
    private static final class Other {
        private final Address address;

        Other(Address address) {
            this.address = address;
        }
    }

    private static final class Gremlin implements Actor<Word, Wait> {

        private final Mischief mischief;
        private final ImmutableList<Address> nodes;
        private final Context<Word, Wait> context;
        private final ImmutableList<Other> inOrder;
        private final ImmutableList<Other> byIdentity;

        Gremlin(GroupContext<Config> group, Context<Word, Wait> context) {
            this.mischief = group.config().mischief();
            this.nodes = group.nodes();
            this.context = context;
            this.inOrder = nodes.stream().map(Other::new).collect(ImmutableList.toImmutableList());
            this.byIdentity = areToldApart(inOrder) ? inOrder.reverse() : inOrder;
        }

        /** Whether identity hashes differ: the same in every run of a process, unlike the order that they cause. */
        private static boolean areToldApart(ImmutableList<Other> others) {
            return others.stream().map(Other::hashCode).distinct().count() > 1;
        }

        @Override
        public void onStart() {
            context.setTimer(Wait.FOR_MISCHIEF, Duration.ofSeconds(1));
        }

        @Override
        public void onMessage(Address from, Word word) {
            if (mischief == Mischief.NEVER_RESTS) {
                context.send(context.self(), word);
            }
        }

        @Override
        public void onTimer(Wait wait) {
            if (mischief == Mischief.THROWS && context.self().equals(nodes.get(nodes.size() - 1))) {
                throw new IllegalStateException("no more");
            }
            ImmutableList<Other> others = mischief == Mischief.ORDERS_BY_IDENTITY ? byIdentity : inOrder;
            others.forEach(other -> context.send(other.address, new Word(1)));
            context.setTimer(wait, Duration.ofSeconds(1));
        }
    }
}
