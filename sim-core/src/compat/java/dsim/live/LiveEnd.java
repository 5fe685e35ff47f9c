package dsim.live;

import com.google.common.collect.ImmutableList;
import java.time.Duration;

/** @deprecated use {@link LiveSummary} */
@Deprecated(since = "0.2.0")
public sealed interface LiveEnd permits LiveSummary {

    enum Why {
        TIME_OVER,
        STOPPED,
        NODES_DOWN
    }

    ImmutableList<NodeFailure> failures();

    default Why why() {
        return Why.valueOf(((LiveSummary) this).reason().name());
    }

    default Duration lasted() {
        return ((LiveSummary) this).duration();
    }
}
