package dsim.document;

/// The failed check that the figures of a run name. A figure with a time axis also marks its time.
public record Failure(String check, long atNanos) {

    public double atSeconds() {
        return Numbers.inSeconds(atNanos);
    }
}
