package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Keeps the tests of the manual from running a command that could reach another machine.
final class LocalCommand {

    private static final Pattern USES_NETWORK =
            Pattern.compile("(?!.* --(help|offline)\\b)((live|serve) |measure .*--live|.* --on\\b).*");

    /// These clients know public hosts, or take a host without a port. So their first argument must be a loopback
    /// address.
    private static final Pattern PUBLIC_CLIENT =
            Pattern.compile("live (arbitrage|bitcoin|cristian)(?! (wss?://)?127\\.0\\.0\\.1:[\\w/]+( |$)).*");

    /// The host of a URL, a name with dots before a port, an IPv4 address, or an IPv6 address.
    private static final Pattern HOST = Pattern.compile(
            "(?<=://)[\\w.-]+|[\\w-]+(\\.[\\w-]+)*\\.[A-Za-z]+(?=[:,]\\d)|\\d+(\\.\\d+){3}|\\[[\\p{XDigit}:]+](?=:\\d)");

    private static final Pattern LOOPBACK = Pattern.compile("127(\\.\\d+){3}|localhost|\\[::1]");

    private LocalCommand() {}

    /// Returns the words of a command, after checking them and the files that they name.
    static String[] checked(Path directory, String... words) {
        String command = String.join(" ", words);
        if (USES_NETWORK.matcher(command).matches()) {
            String advice = "'" + command + "' could reach another machine: move it into a block marked 'text'";
            assertFalse(PUBLIC_CLIENT.matcher(command).matches(), advice);
            for (String word : words) {
                File file = new File(directory.toFile(), word.substring(word.indexOf('=') + 1));
                assertFalse(namesRemoteHost(file.isFile() ? content(file) : word), advice);
            }
        }
        return words;
    }

    private static boolean namesRemoteHost(String text) {
        return HOST.matcher(text)
                .results()
                .anyMatch(host -> !LOOPBACK.matcher(host.group()).matches());
    }

    private static String content(File file) {
        try {
            return Files.readString(file.toPath(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
