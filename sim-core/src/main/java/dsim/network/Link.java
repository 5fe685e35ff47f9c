package dsim.network;

import java.time.Duration;

/// The properties of the link from one node to another. Many pairs of nodes can share one.
///
/// @param latency the time in transit
/// @param loss the model of loss
/// @param duplicate the probability that a message that is not lost is duplicated, 0 to 1
/// @param order whether messages may overtake each other
/// @param bandwidth the limit of this link alone
public record Link(Latency latency, Loss loss, double duplicate, Order order, Bandwidth bandwidth) {

    /// Checks the range.
    public Link {
        Probability.check("duplicate", duplicate);
    }

    /// A link with this latency, without loss and duplication, in fifo order, with unlimited bandwidth.
    public static Link of(Latency latency) {
        return new Link(latency, Loss.none(), 0, Order.FIFO, Bandwidth.unlimited());
    }

    /// A local network: median latency 250 us, 99th percentile 1 ms, no loss, fifo order.
    ///
    /// Source: a round trip in a data centre takes 500 us (J. Dean, _Designs, Lessons and Advice from Building Large
    /// Distributed Systems_, LADIS 2009, "Numbers Everyone Should Know"); the tail is our choice.
    public static Link lan() {
        return of(Latency.lognormal(Duration.ofNanos(250_000), Duration.ofMillis(1)));
    }

    /// A managed network between continents: median latency 75 ms, 99th percentile 125 ms, 0.1 % loss, any order.
    ///
    /// Source: a packet from California to the Netherlands and back takes 150 ms (J. Dean, as in [#lan()]); a spread of
    /// 50 ms and a loss of 0.001 are the bounds of ITU-T Y.1541, _Network performance objectives for IP-based
    /// services_, classes 0 and 1.
    public static Link wan() {
        return of(Latency.lognormal(Duration.ofMillis(75), Duration.ofMillis(125)))
                .withLoss(Loss.independent(0.001))
                .withOrder(Order.ANY);
    }

    /// A bad Internet connection: as [#wan()] with a 99th percentile of 300 ms, about 5 % loss in bursts, and 0.1 %
    /// duplication.
    ///
    /// Source: 5.2 % of packets were lost at the end of 1995, and about half of those after a lost one (V. Paxson,
    /// _End-to-End Internet Packet Dynamics_, IEEE/ACM Trans. Networking 7(3), 1999). The 99th percentile and the
    /// duplication are our choice.
    public static Link lossy() {
        return of(Latency.lognormal(Duration.ofMillis(75), Duration.ofMillis(300)))
                .withLoss(Loss.bursts(0.026, 2, 1))
                .withDuplicate(0.001)
                .withOrder(Order.ANY);
    }

    /// Returns this link with another loss.
    public Link withLoss(Loss other) {
        return new Link(latency, other, duplicate, order, bandwidth);
    }

    /// Returns this link with another probability of duplication.
    ///
    /// @throws IllegalArgumentException if it is not 0 to 1
    public Link withDuplicate(double probability) {
        return new Link(latency, loss, probability, order, bandwidth);
    }

    /// Returns this link with another order.
    public Link withOrder(Order other) {
        return new Link(latency, loss, duplicate, other, bandwidth);
    }

    public Link withLatency(Latency other) {
        return new Link(other, loss, duplicate, order, bandwidth);
    }

    public Link withBandwidth(Bandwidth other) {
        return new Link(latency, loss, duplicate, order, other);
    }
}
