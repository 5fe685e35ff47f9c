package dsim.algorithms.chord.wire;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.chord.protocol.ChordMessage;
import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.Dialect;
import dsim.algorithms.chord.protocol.Dialect.Method;
import dsim.algorithms.chord.protocol.Entry;
import dsim.algorithms.chord.protocol.Peer;
import dsim.algorithms.chord.protocol.WireFormat;
import dsim.algorithms.pickle.PickleLimits;
import dsim.algorithms.pickle.PickleReader;
import dsim.algorithms.pickle.PickleWriter;
import dsim.algorithms.pickle.Pickled;
import dsim.algorithms.pickle.PythonText;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.OversizeException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Encodes and decodes one connection: a request and its answer.
final class CourseCodec implements Codec<ChordMessage> {

    private static final String OK = "OK";

    private final WireFormat format;
    private final Dialect dialect;
    private final Peer unknown;
    private final PickleReader reader;

    /// The request that this side has sent or received.
    private Optional<Envelope> request = Optional.empty();

    private boolean isAsking;

    CourseCodec(WireFormat format, Address self) {
        this.format = format;
        this.dialect = format.dialect();
        this.unknown = new Peer(Envelope.ANY, self);
        this.reader = new PickleReader(PickleLimits.ofBytes(CourseTransport.LIMIT));
    }

    // ---- encoding

    @Override
    public void encode(ChordMessage message, ByteSink out) {
        if (!(message instanceof Envelope envelope)) {
            throw new IllegalArgumentException("published nodes have no message for " + message);
        }
        boolean isRequest = envelope.call() >= 0;
        byte[] pickle = PickleWriter.bytes(
                isRequest ? request(envelope.body()) : answer(envelope.body()), PickleWriter.DEFAULT_PROTOCOL);
        int limit = CourseTransport.LIMIT;
        if (pickle.length > limit) {
            throw new OversizeException(
                    "a message of " + pickle.length + " bytes, of which published nodes read " + limit);
        }
        if (isRequest) {
            request = Optional.of(envelope);
            isAsking = true;
        }
        out.putBytes(pickle);
    }

    private Pickled request(Body body) {
        if (body instanceof Body.GetSuccessor) {
            return call(Method.SUCCESSOR);
        } else if (body instanceof Body.GetPredecessor) {
            return call(Method.PREDECESSOR);
        } else if (body instanceof Body.SetPredecessor set) {
            return call(Method.SET_PREDECESSOR, number(set.newcomer().id()));
        } else if (body instanceof Body.FindSuccessor find) {
            return call(Method.FIND_SUCCESSOR, number(find.id()));
        } else if (body instanceof Body.GetClosestPrecedingFinger find) {
            return call(Method.CLOSEST_PRECEDING_FINGER, number(find.id()));
        } else if (body instanceof Body.UpdateFingerTable update) {
            return call(Method.UPDATE_FINGER_TABLE, number(update.newcomer().id()), Pickled.of(update.finger() + 1L));
        } else if (body instanceof Body.Store store) {
            Entry entry = store.entries().getFirst();
            return call(Method.PUT, number(entry.id()), dict(entry.value()));
        } else if (body instanceof Body.Fetch fetch) {
            return call(Method.GET, number(fetch.id()));
        }
        throw new IllegalArgumentException("published nodes have no method for " + body);
    }

    private Pickled call(Method method, Pickled... arguments) {
        Pickled name = Pickled.of(dialect.nameOf(method));
        return Pickled.tuple(
                name,
                arguments.length > 0 ? arguments[0] : Pickled.none(),
                arguments.length > 1 ? arguments[1] : Pickled.none());
    }

    private Pickled answer(Body body) {
        if (body instanceof Body.Pointer pointer) {
            return number(pointer.peer().id());
        } else if (body instanceof Body.Fetched fetched) {
            return fetched.entry().map(entry -> dict(entry.value())).orElseGet(Pickled::none);
        } else if (request.isPresent() && request.get().body() instanceof Body.Store) {
            return Pickled.none();
        }
        return Pickled.of(OK);
    }

    private static Pickled number(BigInteger id) {
        return new Pickled.Int(id);
    }

    private static Pickled dict(ImmutableMap<String, String> value) {
        ImmutableMap.Builder<Pickled, Pickled> entries = ImmutableMap.builder();
        value.forEach((column, text) -> entries.put(Pickled.of(column), Pickled.of(text)));
        return new Pickled.Dict(entries.buildOrThrow());
    }

    // ---- decoding

    @Override
    public Optional<Decoded<ChordMessage>> decode(ByteBuffer in) throws MalformedMessageException {
        Optional<Pickled> pickle = reader.read(in);
        if (pickle.isEmpty()) {
            return Optional.empty();
        } else if (isAsking) {
            Envelope asked = request.orElseThrow();
            Body answer = answer(asked.body(), pickle.get());
            return Optional.of(
                    new Decoded<>(Optional.empty(), new Envelope(asked.from().id(), unknown, -asked.call(), answer)));
        }
        Envelope received = new Envelope(Envelope.ANY, unknown, 1, request(pickle.get()));
        request = Optional.of(received);
        return Optional.of(new Decoded<>(Optional.empty(), received));
    }

    private Body request(Pickled pickle) throws MalformedMessageException {
        if (pickle instanceof Pickled.Tuple call
                && !call.items().isEmpty()
                && call.items().getFirst() instanceof Pickled.Text name) {
            List<Pickled> arguments =
                    new ArrayList<>(call.items().subList(1, call.items().size()));
            arguments.removeIf(Pickled.None.class::isInstance);
            for (Method method : dialect.methodsOf(name.value())) {
                if (method.arguments == arguments.size()) {
                    return request(method, arguments);
                }
            }
        }
        throw new MalformedMessageException("no method of a published node: " + PythonText.repr(pickle));
    }

    private Body request(Method method, List<Pickled> arguments) throws MalformedMessageException {
        return switch (method) {
            case SUCCESSOR -> new Body.GetSuccessor();
            case PREDECESSOR -> new Body.GetPredecessor();
            case SET_PREDECESSOR -> new Body.SetPredecessor(peer(arguments.get(0)));
            case FIND_SUCCESSOR -> new Body.FindSuccessor(number(arguments.get(0)));
            case CLOSEST_PRECEDING_FINGER -> new Body.GetClosestPrecedingFinger(number(arguments.get(0)));
            case UPDATE_FINGER_TABLE -> new Body.UpdateFingerTable(peer(arguments.get(0)), finger(arguments.get(1)));
            case PUT -> new Body.Store(ImmutableList.of(entry(number(arguments.get(0)), arguments.get(1))));
            case GET -> new Body.Fetch(number(arguments.get(0)));
        };
    }

    private Body answer(Body question, Pickled answer) throws MalformedMessageException {
        if (question instanceof Body.Fetch fetch) {
            return new Body.Fetched(
                    answer instanceof Pickled.None ? Optional.empty() : Optional.of(entry(fetch.id(), answer)));
        } else if (question instanceof Body.Store
                || question instanceof Body.SetPredecessor
                || question instanceof Body.UpdateFingerTable) {
            return new Body.Done();
        }
        return new Body.Pointer(peer(answer));
    }

    private BigInteger number(Pickled value) throws MalformedMessageException {
        if (value instanceof Pickled.Int number
                && number.value().equals(format.space().cut(number.value()))) {
            return number.value();
        }
        throw new MalformedMessageException(
                "no identifier of " + format.space().bits() + " bits: " + PythonText.repr(value));
    }

    private int finger(Pickled value) throws MalformedMessageException {
        int finger = number(value).intValue();
        if (finger < 1 || finger > format.space().bits()) {
            throw new MalformedMessageException("there is no finger " + finger);
        }
        return finger - 1;
    }

    private Peer peer(Pickled value) throws MalformedMessageException {
        BigInteger id = number(value);
        return format.peer(id)
                .orElseThrow(() -> new MalformedMessageException(
                        "no port of " + format.allowedPorts() + " has the identifier " + id));
    }

    private static Entry entry(BigInteger id, Pickled value) {
        Map<String, String> columns = new LinkedHashMap<>();
        if (value instanceof Pickled.Dict dict) {
            dict.entries().forEach((column, text) -> columns.put(PythonText.str(column), PythonText.str(text)));
        } else {
            columns.put("value", PythonText.str(value));
        }
        return new Entry(id, "", ImmutableMap.copyOf(columns));
    }
}
