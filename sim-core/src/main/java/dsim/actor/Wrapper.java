package dsim.actor;

/// A message that carries another one. Reports, counts and faults name it by the type of its content. The declared
/// result of [#content] is the type of all possible contents.
public interface Wrapper {

    /// Returns the wrapped message.
    Object content();
}
