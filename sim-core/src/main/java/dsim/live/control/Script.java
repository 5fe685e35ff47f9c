package dsim.live.control;

import com.google.common.collect.ImmutableList;
import java.util.Optional;

/// The requests and faults that the planned steps of a run refer to by their positions.
///
/// @param requests the messages of clients
/// @param faults the subjects of the faults' events
/// @param network decides the fate of the datagrams between the nodes; empty if only the real network does
/// @param hasOtherProcesses what the actors learn from [dsim.actor.HostContext#hasOtherProcesses]
/// @param processBase what they learn from [dsim.actor.HostContext#processBase]
public record Script(
        ImmutableList<Object> requests,
        ImmutableList<String> faults,
        Optional<EmulatedNetwork> network,
        boolean hasOtherProcesses,
        long processBase) {

    public static final Script EMPTY = new Script(ImmutableList.of(), ImmutableList.of(), Optional.empty(), false, 0);
}
