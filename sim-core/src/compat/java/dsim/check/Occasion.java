package dsim.check;

/** @deprecated use {@link Trigger} */
@Deprecated(since = "0.2.0")
public record Occasion(String word) {

    public static final Occasion START_OF_RUN = new Occasion(Trigger.START_OF_RUN.word());
}
