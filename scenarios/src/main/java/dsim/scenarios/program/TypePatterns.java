package dsim.scenarios.program;

import com.google.common.collect.ImmutableMap;
import java.util.Map;
import java.util.Optional;

/// The value of `message-type`: the patterns by which a user names the messages of a group.
public sealed interface TypePatterns {

    /// The type of a message with this text; empty if no pattern matches.
    Optional<String> typeOf(String text);

    /// One pattern, whose first group is the type.
    record ByGroup(LinePattern pattern) implements TypePatterns {

        @Override
        public Optional<String> typeOf(String text) {
            return Optional.of(pattern.group(text, 1)).filter(type -> !type.isEmpty());
        }
    }

    /// A pattern for each type. The first pattern that matches decides.
    record ByName(ImmutableMap<String, LinePattern> patterns) implements TypePatterns {

        @Override
        public Optional<String> typeOf(String text) {
            return patterns.entrySet().stream()
                    .filter(each -> each.getValue().isIn(text))
                    .map(Map.Entry::getKey)
                    .findFirst();
        }
    }
}
