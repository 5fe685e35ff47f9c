package dsim.algorithms.torrent.protocol;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.net.HostAndPort;
import dsim.actor.Address;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Where an HTTP tracker receives announcements.
///
/// @param address its host and port
/// @param target the path and query of its URL, such as `/announce`
public record TrackerUrl(Address address, String target) {

    private static final int HTTP_PORT = 80;

    /// The parameters that each announcement adds to the query.
    private static final Pattern ANNOUNCED =
            Pattern.compile("(?:info_hash|peer_id|port|uploaded|downloaded|left|compact|numwant|event)=");

    /// Reads a URL such as `http://127.0.0.1:6969/announce`.
    ///
    /// @throws IllegalArgumentException if it is not the URL of an HTTP tracker; the message is shown to the user
    public static TrackerUrl parse(String text) {
        try {
            URI url = new URI(text.strip());
            String authority = url.getRawAuthority(); // getHost() is null for a name with an underscore
            if (Ascii.equalsIgnoreCase("http", String.valueOf(url.getScheme())) && authority != null) {
                HostAndPort host = HostAndPort.fromString(authority.substring(authority.indexOf('@') + 1));
                String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
                return new TrackerUrl(
                        Address.parse(host.withDefaultPort(HTTP_PORT).toString()),
                        url.getRawQuery() == null ? path : path + "?" + url.getRawQuery());
            }
        } catch (URISyntaxException | IllegalArgumentException _) {
            // refused below
        }
        throw new IllegalArgumentException("expected a tracker http://HOST:PORT/announce, found '" + text + "'");
    }

    /// The tracker at a URL; empty if it is not one of HTTP.
    public static Optional<TrackerUrl> tryParse(String text) {
        try {
            return Optional.of(parse(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Where a redirection leads, without the announcement that it may repeat; empty if not to an HTTP tracker.
    public Optional<TrackerUrl> redirected(String location) {
        List<String> parts = Splitter.on('?').limit(2).splitToList(location);
        String query = parts.stream()
                .skip(1)
                .flatMap(all -> Splitter.on('&').splitToList(all).stream())
                .filter(pair -> !ANNOUNCED.matcher(pair).lookingAt())
                .collect(Collectors.joining("&"));
        try {
            return tryParse(
                    new URI(toString()).resolve(new URI(parts.getFirst())) + (query.isEmpty() ? "" : "?" + query));
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "http://" + address + target;
    }
}
