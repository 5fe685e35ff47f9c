package dsim.codec;

import dsim.actor.Address;
import dsim.random.Mix;
import java.util.function.UnaryOperator;

/// An address: its host as a string, then its port in 16 bits.
final class AddressCodec extends Schema {

    private final TextCodec text = new TextCodec();

    AddressCodec() {
        super(Address.class.getName(), "Address", 1 + Short.BYTES, UNBOUNDED);
    }

    @Override
    public void write(Object value, ByteSink out) {
        Address address = (Address) value;
        text.write(address.host(), out);
        out.putShort(address.port());
    }

    @Override
    Object replace(Object value, UnaryOperator<Address> replacement) {
        return replacement.apply((Address) value);
    }

    @Override
    public int size(Object value) {
        int host = ((Address) value).hostBytes();
        return Math.addExact(ByteSink.varintSize(host) + Short.BYTES, host);
    }

    @Override
    long hash(long state, Object value) {
        return Mix.step(state, ((Address) value).key());
    }

    @Override
    Object parse(ByteSource in) throws MalformedMessageException {
        String host = (String) text.parse(in);
        int port = Short.toUnsignedInt(in.takeShort());
        if (host.isEmpty()) {
            throw new MalformedMessageException("an address without a host before byte " + in.position());
        }
        return Address.of(host, port);
    }
}
