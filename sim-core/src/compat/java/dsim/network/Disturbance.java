package dsim.network;

import java.time.Duration;

/** @deprecated use {@link LinkFault} */
@Deprecated(since = "0.2.0")
public sealed interface Disturbance {

    Pairs where();

    /** This disturbance for the current API. */
    LinkFault asLinkFault();

    record Cut(Pairs where) implements Disturbance {

        @Override
        public LinkFault asLinkFault() {
            return new LinkFault.Cut(where.links());
        }
    }

    record Losing(Pairs where, double probability) implements Disturbance {

        @Override
        public LinkFault asLinkFault() {
            return new LinkFault.Lose(where.links(), probability);
        }
    }

    record Doubling(Pairs where, double probability) implements Disturbance {

        @Override
        public LinkFault asLinkFault() {
            return new LinkFault.Duplicate(where.links(), probability);
        }
    }

    record Slowing(Pairs where, double factor, Duration added) implements Disturbance {

        @Override
        public LinkFault asLinkFault() {
            return new LinkFault.Slow(where.links(), factor, added);
        }
    }
}
