package dsim.live.control;

import com.google.common.collect.ImmutableList;

/**
 * The requests and faults that the planned steps of a run refer to by their positions.
 *
 * @param requests the messages of clients
 * @param faults the subjects of the faults' events
 */
public record Script(ImmutableList<Object> requests, ImmutableList<String> faults) {

    public static final Script EMPTY = new Script(ImmutableList.of(), ImmutableList.of());
}
