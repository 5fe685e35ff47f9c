package dsim.algorithms.gcd.wire;

import dsim.actor.Address;
import dsim.algorithms.gcd.protocol.Announcing;
import dsim.algorithms.gcd.protocol.Answering;
import dsim.algorithms.gcd.protocol.Asking;
import dsim.algorithms.gcd.protocol.Dialect;
import dsim.algorithms.gcd.protocol.DialectOverrides;
import dsim.algorithms.gcd.protocol.DialectOverrides.Verb;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.algorithms.gcd.protocol.MessageFormat;
import dsim.algorithms.pickle.Pickled;
import dsim.codec.Codec;
import dsim.codec.Transport;
import java.util.Optional;

/// The transport of members with the dialect `any`. They write each kind of message with the verb and in the shape in
/// which one of them has last read it. For a kind that they have not read yet, they take the term that fits the others.
///
/// It suits a group in which all other programs are copies of one. Unlike other transports it has state, which spans
/// connections.
public final class AdaptiveTransport implements Transport<GroupMessage> {

    private final GroupTransport plain;
    private Dialect term = Dialect.F22;
    private Optional<Verb> election = Optional.empty();
    private Optional<Verb> ok = Optional.empty();
    private Optional<Verb> coordinator = Optional.empty();
    private Optional<Asking> asking = Optional.empty();
    private Optional<Answering> answering = Optional.empty();
    private Optional<Announcing> announcing = Optional.empty();

    public AdaptiveTransport(MessageFormat format) {
        this.plain = GroupTransport.peer(format);
    }

    @Override
    public int frameLimit() {
        return plain.frameLimit();
    }

    @Override
    public Codec<GroupMessage> codec(Address self) {
        return new GroupCodec(plain, self, this::format, this::onRead);
    }

    private MessageFormat format() {
        Optional<Verb> none = Optional.empty();
        return new MessageFormat(
                term,
                plain.format().pickle(),
                new DialectOverrides(
                        Optional.of(new Verb(plain.format().join())),
                        none,
                        election,
                        ok,
                        coordinator,
                        none,
                        asking,
                        answering,
                        announcing));
    }

    private void onRead(Pickled value, GroupMessage message) {
        Optional<Verb> verb = PeerMessages.verb(value).map(Verb::new);
        if (message instanceof GroupMessage.Election asked) {
            election = verb;
            asking = asked.shape();
        } else if (message instanceof GroupMessage.Ok) {
            ok = verb;
            answering = PeerMessages.answering(value);
        } else if (message instanceof GroupMessage.Coordinator announced) {
            coordinator = verb;
            announcing = announced.shape();
        }
        if (election.equals(Optional.of(new Verb(Dialect.F25.election)))
                || coordinator.equals(Optional.of(new Verb(Dialect.F25.coordinator)))) {
            term = Dialect.F25;
        } else {
            term = announcing.orElse(Announcing.MEMBERS) == Announcing.MEMBERS ? Dialect.F22 : Dialect.F23;
        }
    }
}
