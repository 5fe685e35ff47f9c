package dsim.algorithms.chord.wire;

import dsim.algorithms.chord.protocol.ChordMessage;
import dsim.algorithms.chord.protocol.WireFormat;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;

/// Selects the encoding of Chord's messages.
public final class ChordWire {

    /// The id in stored recordings. Without this constant, each appended type of message would change the id.
    private static final int PROTOCOL_ID = 0x519e6c98;

    private static final Transport<ChordMessage> DATAGRAMS =
            RecordTransport.datagram(ChordMessage.class).withProtocolId(PROTOCOL_ID);
    private static final Transport<ChordMessage> STREAMS =
            RecordTransport.stream(ChordMessage.class).withProtocolId(PROTOCOL_ID);

    private ChordWire() {}

    public static Transport<ChordMessage> of(WireFormat format) {
        if (format.isOfCourse()) {
            return new CourseTransport(format);
        }
        return format.transport() == Transport.Kind.STREAM ? STREAMS : DATAGRAMS;
    }
}
