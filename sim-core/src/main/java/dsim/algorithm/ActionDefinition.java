package dsim.algorithm;

import java.util.function.Function;

/// A request that clients can send to a node in `workload:`.
///
/// @param name the value of the key `do` in a scenario
/// @param doc what it does, in one line without a full stop
/// @param arguments a record whose components are annotated with [Param]
/// @param message the message that the node receives from the client
public record ActionDefinition<A extends Record, M>(
        String name, String doc, Class<A> arguments, Function<A, M> message) {

    /// The arguments of an action that has none.
    public record NoArguments() {}
}
