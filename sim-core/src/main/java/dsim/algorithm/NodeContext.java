package dsim.algorithm;

import dsim.actor.Address;
import dsim.actor.Context;
import java.util.List;

/// The context behind a [Node]. Internal: may change in any release.
///
/// @param <M> the messages
public interface NodeContext<M> extends Context<M, Object> {

    /// The context of the node whose constructor is running, so that a subclass need not pass it on.
    ScopedValue<NodeContext<?>> OF_NEW_NODE = ScopedValue.newInstance();

    /// Returns [#OF_NEW_NODE].
    @SuppressWarnings("unchecked") // the context was made for the class of this node
    static <M> NodeContext<M> ofNewNode() {
        return (NodeContext<M>)
                OF_NEW_NODE.orElseThrow(() -> new IllegalStateException("only dsim creates nodes: remove this 'new'"));
    }

    /// The position of the node in [#nodes], from 0.
    int index();

    int id();

    List<Address> nodes();

    List<Address> neighbours();

    void decide(Object value);

    void setLeading(boolean isLeading);
}
