package dsim.algorithms.torrent.protocol;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import java.util.stream.Collectors;

/// Trackers of equal rank (BEP 12). Written as their URLs with blanks between them.
public record TrackerTier(ImmutableList<TrackerUrl> urls) {

    /// Reads the notation above.
    ///
    /// @throws IllegalArgumentException if a word is not the URL of an HTTP tracker
    public static TrackerTier parse(String text) {
        return new TrackerTier(Splitter.on(' ').splitToList(text).stream()
                .map(TrackerUrl::parse)
                .collect(ImmutableList.toImmutableList()));
    }

    @Override
    public String toString() {
        return urls.stream().map(TrackerUrl::toString).collect(Collectors.joining(" "));
    }
}
