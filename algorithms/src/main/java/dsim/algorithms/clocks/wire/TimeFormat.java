package dsim.algorithms.clocks.wire;

import dsim.algorithm.Param;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import java.util.Optional;

/// How requests and times travel between clients and time servers.
public record TimeFormat(
        @Param(value = "wire format", byDefault = "own") Dialect dialect,

        @Param(value = "time zone of times that are sent as text", byDefault = "UTC")
        Zone zone) {

    /// Released programs and recordings have this id.
    private static final int PROTOCOL_ID = 0xeb8635f1;

    private static final Transport<CristianMessage> OWN =
            RecordTransport.datagram(CristianMessage.class).withProtocolId(PROTOCOL_ID);

    public enum Dialect {
        /// Numbered requests and answers in datagrams.
        OWN,
        /// The server sends `str(datetime.now())` as soon as a client connects.
        TEXT,
        /// Client and server send `str(time.time())`, the client first.
        EPOCH,
        /// The datagrams of public time servers.
        NTP
    }

    /// Whether answers name the request that they belong to.
    public boolean isNumbered() {
        return dialect == Dialect.OWN || isNtp();
    }

    public boolean isNtp() {
        return dialect == Dialect.NTP;
    }

    /// The other dialect of published servers, for a client that gets no answer in this one.
    public Optional<String> alternative() {
        return switch (dialect) {
            case OWN, NTP -> Optional.empty();
            case TEXT -> Optional.of("epoch");
            case EPOCH -> Optional.of("text");
        };
    }

    public Transport<CristianMessage> transport() {
        return switch (dialect) {
            case OWN -> OWN;
            case NTP -> new Ntp();
            case TEXT, EPOCH -> new TimeText(dialect, zone);
        };
    }
}
