package dsim.scenarios.run.trail;

import com.google.common.collect.Lists;
import dsim.fault.FaultReport;
import dsim.network.Link;
import dsim.scenarios.model.NetworkPlan;
import java.util.ArrayList;
import java.util.List;

/// Something that has disturbed a run, and that a rerun can leave out.
public sealed interface Disturbance {

    /// A fault, with its effect in the run. A message that the network has lost by chance is the fault `lose`.
    record OfFault(FaultReport.Line line) implements Disturbance {}

    /// The losses or the duplicates of the network as a whole.
    enum Noise implements Disturbance {
        LOSS,
        DUPLICATE;

        /// The noise on any link of a network.
        public static List<Disturbance> of(NetworkPlan network) {
            List<Link> links = Lists.newArrayList(network.base());
            network.rules().forEach(rule -> links.add(rule.change().of(network.base())));
            List<Disturbance> noise = new ArrayList<>();
            if (links.stream().anyMatch(link -> link.loss().share() > 0)) {
                noise.add(LOSS);
            }
            if (links.stream().anyMatch(link -> link.duplicate() > 0)) {
                noise.add(DUPLICATE);
            }
            return noise;
        }
    }
}
