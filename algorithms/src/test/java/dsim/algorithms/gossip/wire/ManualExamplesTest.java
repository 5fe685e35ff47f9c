package dsim.algorithms.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each dialect reads the examples that the manual gives for it.
class ManualExamplesTest {

    private static final Path MANUAL = Path.of("docs/gossip.md");
    private static final ImmutableMap<String, String> TYPES = ImmutableMap.of(
            "register",
            "Register",
            "list",
            "PeerList",
            "connect",
            "Connect",
            "accept",
            "Accept",
            "gossip",
            "Gossip",
            "probe",
            "LivenessRequest",
            "reply",
            "LivenessReply",
            "dead",
            "DeadNode",
            "link",
            "NewLink");

    @ParameterizedTest
    @EnumSource
    void areMessagesOfTheirDialect(Dialect dialect) throws IOException {
        String word = dialect.name().toLowerCase(Locale.ROOT).replace('_', '-');
        Matcher block = Pattern.compile("(?s)The dialect `" + word + "`.*?```text\\s+(.+?)```")
                .matcher(Files.readString(MANUAL));
        assertTrue(block.find());
        LabMessage.Form form = new LabMessage.Form(dialect, "");

        for (String line : block.group(1).lines().toList()) {
            String[] parts = line.replace("\\n", "\n").split(" +", 2);
            Optional<?> message = parts[0].equals("list")
                    ? dialect.texts().readList(form, parts[1])
                    : dialect.texts().read(form, parts[1]);

            assertEquals(
                    Optional.of(TYPES.get(parts[0])),
                    message.map(read -> read.getClass().getSimpleName()),
                    line);
        }
    }
}
