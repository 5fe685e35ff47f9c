package dsim.scenarios.browser.jdk.methods;

import java.time.Duration;

/// Replaces methods of [Duration].
@SuppressWarnings({"JavaDurationGetSecondsGetNano", "JavaDurationGetSecondsToToSeconds"}) // the others are missing
public final class DurationMethods {

    private DurationMethods() {}

    public static int toNanosPart(Duration duration) {
        return duration.getNano();
    }

    public static long toSeconds(Duration duration) {
        return duration.getSeconds();
    }
}
