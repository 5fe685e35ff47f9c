package dsim.algorithms.gossip.protocol;

import dsim.algorithm.Param;
import dsim.codec.Transport;
import java.util.Optional;

/// How a peer of the gossip network behaves.
public record PeerConfig(
        Bootstrap bootstrap,
        Attachment attachment,

        @Param(
                value = "how often a joining peer asks a seed or peer that does not answer",
                byDefault = "3",
                min = "1",
                max = "1000")
        int tries,

        GossipWorkload workload,
        Dissemination dissemination,
        FailureDetection detection,

        @Param(
                value = "whether a peer replaces dead neighbours; with auto, it does unless its rule is top-half",
                absent = "auto")
        Optional<Boolean> reconnect,

        @Param(value = "datagrams can be lost or reordered; streams only delay", byDefault = "datagram")
        Transport.Kind transport,

        @Param(value = "a known bug, as an exercise", byDefault = "none")
        Bug bug) {

    public enum Bug {
        NONE,
        /// A peer that receives a second message before it has passed on the first forgets the first. Needs
        /// `spread: push`.
        FORGETS_FIRST
    }

    /// Whether a peer replaces dead neighbours. The course assignment, where peers join by the top half, does without.
    boolean isReconnecting() {
        return reconnect.orElse(!attachment.isTopHalf());
    }
}
