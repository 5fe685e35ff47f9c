package dsim.scenarios.model;

import dsim.network.Bandwidth;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Loss;
import dsim.network.Order;
import java.util.Optional;

/// Changes to the properties of a link. Empty properties stay unchanged.
///
/// @param preset replaces all properties before the others are applied
/// @param latency the message delay
/// @param loss the message loss
/// @param duplicate the probability that a message is duplicated, 0 to 1
/// @param order whether messages may be reordered
/// @param bandwidth the bandwidth of each pair of nodes
public record LinkChange(
        Optional<Link> preset,
        Optional<Latency> latency,
        Optional<Loss> loss,
        Optional<Double> duplicate,
        Optional<Order> order,
        Optional<Bandwidth> bandwidth) {

    /// The change that leaves a link as it is.
    public static final LinkChange NONE = new LinkChange(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    public Link of(Link link) {
        Link before = preset.orElse(link);
        return new Link(
                latency.orElse(before.latency()),
                loss.orElse(before.loss()),
                duplicate.orElse(before.duplicate()),
                order.orElse(before.order()),
                bandwidth.orElse(before.bandwidth()));
    }
}
