package dsim.scenarios.storage.migration;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.common.io.BaseEncoding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Migrates the steps of one recording, in their order.
public final class StepMigration {

    /// Patterns of the effects of format 1, with their current wording.
    private static final ImmutableMap<Pattern, String> EFFECTS = ImmutableMap.of(
            Pattern.compile("^keeps "), "persists ",
            Pattern.compile("^notes "), "observes ",
            Pattern.compile("^has waited for (.*)"), "timer $1 fires",
            Pattern.compile("^hears that (\\S+) is gone"), "is disconnected from $1");

    private final FrameMigration frames = new FrameMigration();

    private StepMigration() {}

    /// Converts the steps of a format to the current one. An invalid step stays invalid.
    public static UnaryOperator<Map<?, ?>> from(long format) {
        return format == 1 ? new StepMigration()::step : UnaryOperator.identity();
    }

    private Map<?, ?> step(Map<?, ?> stored) {
        Map<Object, Object> step = new LinkedHashMap<>(stored);
        Object connection = step.remove("conversation");
        if (connection != null) {
            step.put("connection", connection);
        }
        step.computeIfPresent(
                "why", (_, why) -> Ascii.toUpperCase(why.toString()).replace('-', '_'));
        if (stored.get("does") instanceof List<?> effects) {
            step.put(
                    "does",
                    effects.stream().map(effect -> effect(effect.toString())).toList());
        }
        BaseEncoding base16 = BaseEncoding.base16().lowerCase();
        if (stored.get("hex") instanceof String hex && base16.canDecode(hex)) {
            byte[] bytes = base16.decode(hex);
            step.put(
                    "hex",
                    base16.encode(
                            connection == null
                                    ? FrameMigration.datagram(bytes)
                                    : frames.stream(stored.get("node") + " " + connection, bytes)));
        }
        return step;
    }

    private static String effect(String stored) {
        String effect = stored;
        for (Map.Entry<Pattern, String> wording : EFFECTS.entrySet()) {
            effect = wording.getKey().matcher(effect).replaceFirst(wording.getValue());
        }
        return effect;
    }
}
