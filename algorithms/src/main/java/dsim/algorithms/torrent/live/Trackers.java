package dsim.algorithms.torrent.live;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.torrent.metainfo.Metainfo;
import dsim.algorithms.torrent.protocol.TrackerTier;
import dsim.algorithms.torrent.protocol.TrackerUrl;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The trackers that a command uses for a torrent file.
///
/// @param tiers at least one
/// @param note names the parts of the torrent that are not supported, if there are any
record Trackers(ImmutableList<TrackerTier> tiers, Optional<String> note) {

    /// Chooses the trackers.
    ///
    /// @param given a tracker that replaces the torrent's trackers: a URL, or `HOST:PORT` for the path of the torrent's
    ///     tracker
    /// @throws IllegalArgumentException if there is none
    static Trackers of(Metainfo metainfo, Optional<String> given) {
        Set<String> unsupported = new LinkedHashSet<>(metainfo.ignored());
        List<TrackerTier> tiers = new ArrayList<>();
        for (List<String> tier : metainfo.trackers()) {
            List<TrackerUrl> usable = new ArrayList<>();
            tier.forEach(
                    url -> TrackerUrl.tryParse(url).ifPresentOrElse(usable::add, () -> unsupported.add(kind(url))));
            if (!usable.isEmpty()) {
                tiers.add(new TrackerTier(ImmutableList.copyOf(usable)));
            }
        }
        Optional<String> note = unsupported.isEmpty()
                ? Optional.empty()
                : Optional.of("Not supported, and left out: " + String.join(", ", unsupported));
        if (given.isPresent()) {
            String target = tiers.isEmpty()
                    ? "/announce"
                    : tiers.getFirst().urls().getFirst().target();
            return new Trackers(ImmutableList.of(new TrackerTier(ImmutableList.of(url(given.get(), target)))), note);
        } else if (tiers.isEmpty()) {
            throw new IllegalArgumentException(
                    "the torrent has no tracker with an http:// address: name one with --tracker"
                            + note.map(". "::concat).orElse(""));
        }
        return new Trackers(ImmutableList.copyOf(tiers), note);
    }

    private static TrackerUrl url(String given, String target) {
        return given.contains("://")
                ? TrackerUrl.tryParse(given)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "--tracker " + given + ": " + kind(given) + " are not supported"))
                : new TrackerUrl(Address.parse(given), target);
    }

    private static String kind(String url) {
        String scheme = Ascii.toUpperCase(url.split(":", 2)[0]);
        return scheme.matches("UDP|HTTPS|WSS?") ? scheme + " trackers" : "trackers with an invalid URL";
    }

    TrackerUrl first() {
        return tiers.getFirst().urls().getFirst();
    }
}
