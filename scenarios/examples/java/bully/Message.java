import java.io.Serializable;

/// A message from one member to another.
public record Message(Type type, int from) implements Serializable {

    public enum Type {
        ELECTION,
        OK,
        COORDINATOR,
        PROBE
    }
}
