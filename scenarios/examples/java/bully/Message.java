import java.io.Serializable;

/** What one member sends to another. */
public record Message(Type type, int from) implements Serializable {

    public enum Type {
        ELECTION,
        OK,
        COORDINATOR,
        PROBE
    }
}
