package dsim.network;

import dsim.network.Loss.Bursts;
import dsim.random.Distributions;
import org.jspecify.annotations.Nullable;

/// A link in a form that is fast to evaluate, with probabilities as [limits][Distributions#limit].
final class Path {

    final Link link;
    final Latency latency;
    final boolean isFifo;

    /// The limit of duplication.
    final long duplicate;

    /// The limit of loss; with bursts, of the loss in a burst.
    final long loss;

    /// The model of bursts of loss; null if losses are independent.
    final @Nullable Bursts bursts;

    Path(Link link) {
        this.link = link;
        this.latency = link.latency();
        this.isFifo = link.order() == Order.FIFO;
        this.duplicate = Distributions.limit(link.duplicate());
        this.bursts = link.loss() instanceof Bursts some ? some : null;
        this.loss = Distributions.limit(bursts == null ? link.loss().share() : bursts.lossBad());
    }
}
