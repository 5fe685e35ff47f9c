package dsim.algorithms.torrent.history;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Deployment;
import dsim.algorithms.torrent.history.Distribution.Party;
import dsim.algorithms.torrent.protocol.FileTransfer;
import dsim.algorithms.torrent.protocol.SwarmConfig;
import dsim.document.Numbers;
import dsim.fault.Fault;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/// The predictions of theory for the distribution of a file. `docs/torrent.md` names the sources.
public final class SwarmTheory {

    private SwarmTheory() {}

    public static Supplier<ImmutableList<String>> ofServer(Deployment<FileTransfer.Config> run, Downloads downloads) {
        Distribution distribution = Distribution.ofServer(run.groups());
        return () -> isLimited(distribution) && isComplete(distribution, downloads)
                ? ImmutableList.of(text(
                        "a server needs at least max(N F/u_s, F/d_min) = %.1f s for %,d clients",
                        distribution.serverBound(), distribution.downloaders()))
                : ImmutableList.of();
    }

    public static Supplier<ImmutableList<String>> ofSwarm(Deployment<SwarmConfig> run, Downloads downloads) {
        return () -> statements(run, downloads);
    }

    /// Whether all downloads are complete. The bounds apply to the last download only.
    private static boolean isComplete(Distribution distribution, Downloads downloads) {
        return downloads.completed().value().orElse(0) == distribution.downloaders();
    }

    private static ImmutableList<String> statements(Deployment<SwarmConfig> run, Downloads downloads) {
        Distribution distribution = Distribution.ofSwarm(run.groups());
        if (!isLimited(distribution)) {
            return ImmutableList.of();
        }
        Optional<SteadyState> steady = SteadyState.of(run, distribution);
        boolean haveAllJoined =
                downloads.members(run.nodes()).size() == run.nodes().size();
        if (steady.isPresent()
                && haveAllJoined
                && run.isReliable()
                && steady.get().downloadSeconds() > 0) {
            return ImmutableList.of(steady.get().statement());
        } else if (!isComplete(distribution, downloads)) {
            return ImmutableList.of();
        }
        ImmutableList.Builder<String> statements = ImmutableList.builder();
        statements.add(text(
                "peers need at least max(F/u_s, F/d_min, N F/(u_s + sum of u_i)) = %.1f s for %,d nodes, a server alone"
                        + " max(N F/u_s, F/d_min) = %.1f s",
                distribution.peerBound(), distribution.downloaders(), distribution.serverBound()));
        rounds(distribution).ifPresent(statements::add);
        return statements.build();
    }

    private static boolean isLimited(Distribution distribution) {
        return distribution.downloaders() > 0
                && distribution.sourceRate() > 0
                && Double.isFinite(distribution.sourceRate());
    }

    /// Mundinger, Weber and Weiss: valid if one source and all others upload at the same rate, and all pieces are
    /// whole.
    private static Optional<String> rounds(Distribution distribution) {
        double rate = distribution.sourceRate();
        boolean isEqual = distribution.parties().stream().allMatch(party -> party.isUploading() && party.up() == rate);
        return isEqual
                        && distribution.torrent().length()
                                        % distribution.torrent().pieceLength()
                                == 0
                ? Optional.of(text(
                        "with equal uplinks, M + ⌊log2 N⌋ = %d rounds of %.2f s are the minimum: %.1f s",
                        roundsAtLeast(distribution),
                        distribution.pieceSeconds(rate),
                        roundsAtLeast(distribution) * distribution.pieceSeconds(rate)))
                : Optional.empty();
    }

    /// The least number of rounds in which nodes with equal uplinks distribute the pieces, one piece per uplink and
    /// round.
    static int roundsAtLeast(Distribution distribution) {
        int log2 = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(distribution.downloaders());
        return distribution.torrent().pieces() + log2;
    }

    @SuppressWarnings("AnnotateFormatMethod") // dsim does not depend on Error Prone's annotations
    private static String text(String format, Object... arguments) {
        return String.format(Locale.ROOT, format, arguments);
    }

    /// The steady state of a swarm that peers join and leave, by the fluid model of Qiu and Srikant.
    ///
    /// @param arrivals λ, peers per second
    /// @param departures γ, per second: the rate at which a complete peer leaves
    /// @param upload μ, files per second
    /// @param download c, files per second
    record SteadyState(double arrivals, double departures, double upload, double download) {

        /// How many times longer than the life of a peer arrivals must last, so that a steady state exists.
        private static final int LIVES_MIN = 5;

        /// The steady state of a swarm; empty unless all peers without the file join at random times during several
        /// lives of a peer, upload, and stay for the same time.
        static Optional<SteadyState> of(Deployment<SwarmConfig> run, Distribution distribution) {
            ImmutableList<SwarmConfig> joining = run.groups().stream()
                    .map(group -> group.config())
                    .filter(config -> !config.seed())
                    .collect(ImmutableList.toImmutableList());
            if (joining.size() != 1) {
                return Optional.empty();
            }
            Duration within = joining.getFirst().peer().joinWithin();
            Optional<Duration> stay = joining.getFirst().peer().stay();
            Party party = distribution.parties().stream()
                    .filter(each -> !each.hasFile())
                    .findFirst()
                    .orElseThrow();
            if (within.isZero()
                    || stay.isEmpty()
                    || stay.get().isZero()
                    || !party.isUploading()
                    || run.has(Fault.class)) {
                return Optional.empty();
            }
            double seconds = Numbers.inSeconds(within.toNanos());
            SteadyState steady = new SteadyState(
                    party.nodes().size() / seconds,
                    1 / Numbers.inSeconds(stay.get().toNanos()),
                    party.up() / distribution.bits(),
                    party.down() / distribution.bits());
            return steady.isReachedIn(seconds) ? Optional.of(steady) : Optional.empty();
        }

        /// Whether arrivals that last so long lead to this state.
        boolean isReachedIn(double seconds) {
            return seconds >= LIVES_MIN * (downloadSeconds() + 1 / departures);
        }

        /// The mean download time T = 1/β in seconds, where all peers have pieces for each other (η = 1) and no peer
        /// gives up.
        double downloadSeconds() {
            return Math.max(1 / download, 1 / upload - 1 / departures);
        }

        /// The mean number of peers that download.
        double downloaders() {
            return arrivals * downloadSeconds();
        }

        /// The mean number of peers that have the file and stay.
        double seeds() {
            return arrivals / departures;
        }

        private String statement() {
            return text(
                    "in the steady state, a download takes max(1/c, 1/μ − 1/γ) = %.1f s, and %.1f downloading and %.1f"
                            + " complete peers are present (Qiu, Srikant)",
                    downloadSeconds(), downloaders(), seeds());
        }
    }
}
