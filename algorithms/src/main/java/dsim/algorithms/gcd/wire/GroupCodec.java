package dsim.algorithms.gcd.wire;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.algorithms.gcd.protocol.GroupMessage.Addresses;
import dsim.algorithms.gcd.protocol.GroupMessage.Coordinator;
import dsim.algorithms.gcd.protocol.GroupMessage.Election;
import dsim.algorithms.gcd.protocol.GroupMessage.Greeting;
import dsim.algorithms.gcd.protocol.GroupMessage.Hello;
import dsim.algorithms.gcd.protocol.GroupMessage.InvalidRequest;
import dsim.algorithms.gcd.protocol.GroupMessage.Join;
import dsim.algorithms.gcd.protocol.GroupMessage.ListRequest;
import dsim.algorithms.gcd.protocol.GroupMessage.Members;
import dsim.algorithms.gcd.protocol.GroupMessage.Ok;
import dsim.algorithms.gcd.protocol.GroupMessage.Probe;
import dsim.algorithms.gcd.protocol.GroupMessage.ProbeAnswer;
import dsim.algorithms.gcd.protocol.GroupMessage.Reply;
import dsim.algorithms.gcd.protocol.MessageFormat;
import dsim.algorithms.pickle.PickleLimits;
import dsim.algorithms.pickle.PickleReader;
import dsim.algorithms.pickle.PickleWriter;
import dsim.algorithms.pickle.Pickled;
import dsim.algorithms.pickle.Pickled.Text;
import dsim.algorithms.pickle.PythonText;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.OversizeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Encodes and decodes one connection. A received message is the answer to the last message sent; before anything was
/// sent, it is a request.
public final class GroupCodec implements Codec<GroupMessage> {

    /// How a member of lab 1 begins its answer to anything but a greeting.
    public static final String NO_GREETING = "Unexpected message: ";

    /// Longest request: the published GCDs and members read no more bytes.
    private static final int REQUEST = 1024;

    /// Longest quotation of an invalid request.
    private static final int SHOWN = 100;

    private static final byte PROTOCOL = (byte) 0x80;

    private final GroupTransport transport;
    private final Supplier<MessageFormat> currentFormat;
    private final BiConsumer<Pickled, GroupMessage> onRead;
    private final Address self;
    private PickleReader reader;
    private Optional<GroupMessage> asked = Optional.empty();
    private boolean isDecoded;

    /// Whether the actor has closed the connection. The transport learns nothing from later messages.
    private boolean isLate;
    private boolean isText;

    GroupCodec(GroupTransport transport, Address self) {
        this(transport, self, transport::format, (_, _) -> {});
    }

    /// A codec whose format may change with what is read.
    GroupCodec(
            GroupTransport transport,
            Address self,
            Supplier<MessageFormat> currentFormat,
            BiConsumer<Pickled, GroupMessage> onRead) {
        this.transport = transport;
        this.currentFormat = currentFormat;
        this.onRead = onRead;
        this.self = self;
        this.reader = new PickleReader(limits());
    }

    private MessageFormat format() {
        return currentFormat.get();
    }

    private PickleLimits limits() {
        return PickleLimits.ofBytes(
                transport.listener() == GroupTransport.Listener.PEER ? transport.frameLimit() : REQUEST);
    }

    // ---- encoding

    @Override
    public void encode(GroupMessage message, ByteSink out) {
        int start = out.length();
        if (message instanceof Reply sentence && !sentence.isPickled()) {
            out.putBytes(sentence.text().getBytes(StandardCharsets.UTF_8));
        } else {
            PickleWriter.write(value(message), format().pickle(), out);
        }
        int size = out.length() - start;
        if (size > transport.frameLimit()) {
            out.truncate(start);
            throw new OversizeException(
                    "a message of " + size + " bytes, where the limit is " + transport.frameLimit());
        }
        asked = Optional.of(message);
    }

    private Pickled value(GroupMessage message) {
        return switch (message) {
            case ListRequest _ -> Pickled.of(format().join());
            case Join join ->
                message(
                        format().join(),
                        Pickled.tuple(GroupValues.id(join.id()), GroupValues.address(join.listener())));
            case Addresses addresses -> GroupValues.addresses(addresses.members());
            case Members members -> GroupValues.members(members.members());
            case Reply sentence -> Pickled.of(sentence.text());
            case Hello _ -> Pickled.of(format().hello());
            case Greeting greeting -> message("OK", Pickled.of(greeting.text()));
            case Election election -> election(election);
            case Ok ok -> ok(ok);
            case Coordinator coordinator -> coordinator(coordinator);
            case Probe _ -> message(format().probe(), Pickled.none());
            case ProbeAnswer _ -> Pickled.of(format().ok());
            case InvalidRequest _ -> throw new IllegalArgumentException("never sent: " + message);
        };
    }

    private static Pickled message(String verb, Pickled data) {
        return Pickled.tuple(Pickled.of(verb), data);
    }

    private static Pickled id(Optional<ProcessId> id) {
        return id.map(GroupValues::id).orElseGet(Pickled::none);
    }

    private Pickled election(Election election) {
        String verb = format().election();
        Pickled members = GroupValues.members(election.members());
        return switch (format().asking(election.shape())) {
            case MEMBERS -> message(verb, members);
            case WRAPPED -> message(verb, Pickled.tuple(id(election.from()), members));
            case TRIPLE -> Pickled.tuple(Pickled.of(verb), id(election.from()), members);
            case IDENTITY -> message(verb, id(election.from()));
            case ADDRESSED -> addressed(verb, members, election.from(), election.to());
            case BARE -> Pickled.of(verb);
        };
    }

    private Pickled ok(Ok ok) {
        String verb = format().ok();
        return switch (format().answering(ok.shape())) {
            case TEXT -> Pickled.of(verb);
            case MEMBERS -> message(verb, GroupValues.members(ok.members()));
            case NOTHING -> message(verb, Pickled.none());
            case IDENTITY -> message(verb, id(ok.from()));
            case WRAPPED -> message(verb, Pickled.tuple(id(ok.from()), Pickled.none()));
        };
    }

    private Pickled coordinator(Coordinator coordinator) {
        String verb = format().coordinator();
        Pickled leader = id(coordinator.leader());
        Pickled members = GroupValues.members(coordinator.members());
        Address address = coordinator.leader().map(coordinator.members()::get).orElse(self);
        return switch (format().announcing(coordinator.shape())) {
            case MEMBERS -> message(verb, members);
            case IDENTITY -> message(verb, leader);
            case LEADER ->
                message(
                        verb,
                        GroupValues.members(coordinator
                                .leader()
                                .map(id -> ImmutableMap.of(id, address))
                                .orElse(ImmutableMap.of())));
            case WRAPPED -> message(verb, Pickled.tuple(leader, members));
            case TRIPLE -> Pickled.tuple(Pickled.of(verb), leader, GroupValues.address(address));
            case ADDRESSED -> addressed(verb, members, coordinator.leader(), coordinator.to());
            case BARE -> Pickled.of(verb);
        };
    }

    private static Pickled addressed(String verb, Pickled members, Optional<ProcessId> from, Optional<ProcessId> to) {
        return Pickled.tuple(message(verb, members), Pickled.tuple(id(from), id(to)));
    }

    // ---- decoding

    @Override
    public Optional<Decoded<GroupMessage>> decode(ByteBuffer in) throws MalformedMessageException {
        if (isText) {
            return line(in);
        }
        int start = in.position();
        try {
            Optional<Pickled> value = reader.read(in);
            if (value.isEmpty()) {
                return isBareText(in) ? decoded(invalidPickle(in)) : Optional.empty();
            }
            GroupMessage message = message(value.get());
            if (!isLate) {
                onRead.accept(value.get(), message);
            }
            return decoded(message);
        } catch (MalformedMessageException malformed) {
            in.position(start);
            reader = new PickleReader(limits());
            return onInvalidPickle(in, malformed);
        }
    }

    @Override
    public Optional<Decoded<GroupMessage>> decodeLate(ByteBuffer in) throws MalformedMessageException {
        isLate = true;
        return decode(in);
    }

    /// Whether a request has begun without a protocol number, as all pickles of Python 3 have it: then no more will
    /// come. So the text `JOIN`, which could be the beginning of a pickle, is answered at once.
    private boolean isBareText(ByteBuffer in) {
        return asked.isEmpty()
                && transport.listener() != GroupTransport.Listener.PEER
                && in.hasRemaining()
                && in.get(in.position()) != PROTOCOL;
    }

    private GroupMessage message(Pickled value) throws MalformedMessageException {
        if (asked.isPresent()) {
            return answer(value, asked.get());
        }
        return switch (transport.listener()) {
            case GCD -> GcdRequests.read(value, transport.rules().orElseThrow());
            case MEMBER ->
                format().isHello(value)
                        ? new Hello()
                        : new InvalidRequest(new Reply(NO_GREETING + PythonText.str(value), true));
            case PEER -> PeerMessages.question(value, format());
        };
    }

    private GroupMessage answer(Pickled value, GroupMessage question) {
        if (question instanceof ListRequest && !GroupValues.addresses(value).isEmpty()) {
            return new Addresses(GroupValues.addresses(value));
        } else if (question instanceof Join && !(value instanceof Text)) {
            ImmutableMap<ProcessId, Address> members = GroupValues.members(value);
            if (!members.isEmpty()) {
                return new Members(members);
            }
        } else if (question instanceof Election || question instanceof Probe) {
            Optional<Ok> ok = PeerMessages.ok(value, format());
            if (ok.isPresent()) {
                return question instanceof Probe ? new ProbeAnswer() : ok.get();
            }
        }
        return new Reply(question instanceof Hello ? PythonText.repr(value) : PythonText.str(value), true);
    }

    /// GCDs and members answer such bytes. From them, a bare text is an answer. Otherwise the connection ends.
    private Optional<Decoded<GroupMessage>> onInvalidPickle(ByteBuffer in, MalformedMessageException malformed)
            throws MalformedMessageException {
        if (asked.isPresent() && isReadable(in)) {
            isText = true;
            return line(in);
        } else if (asked.isEmpty() && transport.listener() != GroupTransport.Listener.PEER) {
            return decoded(invalidPickle(in));
        }
        throw malformed;
    }

    private static GroupMessage invalidPickle(ByteBuffer in) {
        byte[] bytes = new byte[Math.min(SHOWN, in.remaining())];
        in.get(bytes);
        in.position(in.limit());
        String shown = PythonText.repr(bytes);
        return new InvalidRequest(new Reply(
                "Expected a pickled message, got " + shown.substring(0, Math.min(SHOWN, shown.length())) + "\n",
                false));
    }

    private static boolean isReadable(ByteBuffer in) {
        for (int i = in.position(); i < in.limit(); i++) {
            if (in.get(i) < ' ' && in.get(i) != '\n') {
                return false;
            }
        }
        return in.hasRemaining();
    }

    /// A bare text up to the end of its line.
    private Optional<Decoded<GroupMessage>> line(ByteBuffer in) throws MalformedMessageException {
        int length = in.remaining();
        if (length > REQUEST || !isReadable(in)) {
            throw new MalformedMessageException("neither a pickle nor a line of text");
        }
        return in.get(in.limit() - 1) == '\n' ? decoded(text(in)) : Optional.empty();
    }

    private static GroupMessage text(ByteBuffer in) {
        byte[] bytes = new byte[in.remaining()];
        in.get(bytes);
        return new Reply(new String(bytes, StandardCharsets.US_ASCII).strip(), false);
    }

    private Optional<Decoded<GroupMessage>> decoded(GroupMessage message) {
        isDecoded = true;
        return Optional.of(new Decoded<>(Optional.empty(), message));
    }

    /// A text may end with the connection. GCDs and members also answer incomplete and empty requests.
    @Override
    public Optional<Decoded<GroupMessage>> decodeLast(ByteBuffer in) throws MalformedMessageException {
        if (isText && in.hasRemaining()) {
            return decoded(text(in));
        } else if (!isDecoded && asked.isEmpty() && transport.listener() != GroupTransport.Listener.PEER) {
            return decoded(invalidPickle(in));
        }
        return Codec.super.decodeLast(in);
    }
}
