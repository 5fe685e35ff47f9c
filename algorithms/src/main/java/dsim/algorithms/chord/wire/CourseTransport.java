package dsim.algorithms.chord.wire;

import dsim.actor.Address;
import dsim.algorithms.chord.protocol.ChordMessage;
import dsim.algorithms.chord.protocol.WireFormat;
import dsim.codec.Codec;
import dsim.codec.Transport;

/// The protocol of published nodes: a request is one pickle that names a method, and its answer is one pickle. Each
/// request has a connection of its own.
record CourseTransport(WireFormat format) implements Transport<ChordMessage> {

    /// Published nodes read no more bytes.
    static final int LIMIT = 8192;

    @Override
    public int frameLimit() {
        return LIMIT;
    }

    @Override
    public Codec<ChordMessage> codec(Address self) {
        return new CourseCodec(format, self);
    }
}
