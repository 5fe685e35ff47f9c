package dsim.node.start;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dsim.node.Channel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The settings that dsim sends to a process before it runs: lines with a key and its values, up to an empty line. */
final class Setup {

    private final Map<String, List<String>> values = new HashMap<>();

    Setup() {
        for (String[] words = Channel.receive(); !words[0].isEmpty(); words = Channel.receive()) {
            List<String> texts = new ArrayList<>();
            for (int i = 1; i < words.length; i++) {
                texts.add(new String(Channel.decode(words[i]), UTF_8));
            }
            values.put(words[0], texts);
        }
    }

    List<String> list(String key) {
        return requireNonNull(values.get(key), key);
    }

    String text(String key) {
        return list(key).get(0);
    }

    long number(String key) {
        return Long.parseUnsignedLong(text(key));
    }

    boolean isTrue(String key) {
        return Boolean.parseBoolean(text(key));
    }
}
