package dsim.algorithms.gcd.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.Announcing;
import dsim.algorithms.gcd.protocol.Answering;
import dsim.algorithms.gcd.protocol.Asking;
import dsim.algorithms.gcd.protocol.Dialect;
import dsim.algorithms.gcd.protocol.DialectOverrides;
import dsim.algorithms.gcd.protocol.Formats;
import dsim.algorithms.gcd.protocol.GcdServer;
import dsim.algorithms.gcd.protocol.GcdServer.Config.Hosts;
import dsim.algorithms.gcd.protocol.GcdServer.Config.Lab;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.algorithms.gcd.protocol.GroupMessage.Addresses;
import dsim.algorithms.gcd.protocol.GroupMessage.Coordinator;
import dsim.algorithms.gcd.protocol.GroupMessage.Election;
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
import dsim.algorithms.pickle.PythonText;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Says and understands what the labs' programs of several years sent over their sockets: the bytes are theirs. */
class GroupCodecTest {

    private static final Address SELF = Address.of("127.0.0.1", 50001);
    private static final ProcessId A = new ProcessId(20, 1234567);
    private static final ProcessId B = new ProcessId(130, 4235333);
    private static final Address AT_A = Address.of("127.0.0.1", 50001);
    private static final Address AT_B = Address.of("127.0.0.1", 50002);

    private static final String JOIN =
            "80049526000000000000008c044a4f494e944b144a87d6120086948c093132372e302e302e31944d" + "51c38694869486942e";

    private static final String TWO_MEMBERS =
            "80049539000000000000007d94284b144a87d6120086948c093132372e302e302e31944d51"
                    + "c386944b824a45a0400086948c093132372e302e302e31944d52c38694752e";

    private static String hex(ByteSink sink) {
        return HexFormat.of().formatHex(sink.toByteArray());
    }

    private static Codec<GroupMessage> peer(Dialect term) {
        return GroupTransport.peer(Formats.published(term, 4)).codec(SELF);
    }

    private static Codec<GroupMessage> gcd(Lab lab) {
        return GroupTransport.gcd(
                        new GcdServer.Config(lab, Hosts.LOCAL, Optional.empty(), Formats.published(Dialect.F22, 4)))
                .codec(SELF);
    }

    @ParameterizedTest
    @CsvSource({"ANY, F22, true", "ANY, F25, true", "F22, F25, false", "F25, F22, false"})
    void acceptsTheGreetingOfEveryYearInTheDialectAnyOnly(Dialect member, Dialect client, boolean isAccepted)
            throws MalformedMessageException {
        Codec<GroupMessage> codec =
                GroupTransport.member(Formats.published(member, 4)).codec(SELF);

        GroupMessage read = heard(codec, HexFormat.of().parseHex(said(client, new GroupMessage.Hello())));

        assertEquals(isAccepted, read instanceof GroupMessage.Hello);
    }

    private static String said(Dialect term, GroupMessage message) {
        ByteSink out = new ByteSink();
        peer(term).encode(message, out);
        return hex(out);
    }

    private static GroupMessage heard(Codec<GroupMessage> codec, byte[] bytes) throws MalformedMessageException {
        return codec.decode(ByteBuffer.wrap(bytes)).orElseThrow().message();
    }

    private static GroupMessage heard(Codec<GroupMessage> codec, String hex) throws MalformedMessageException {
        return heard(codec, HexFormat.of().parseHex(hex));
    }

    private static GroupMessage answer(Dialect term, GroupMessage question, String hex)
            throws MalformedMessageException {
        Codec<GroupMessage> codec = peer(term);
        codec.encode(question, new ByteSink());
        return heard(codec, hex);
    }

    @Test
    void writesTheJoinOfEachTerm() {
        assertEquals(JOIN, said(Dialect.F19, new Join(A, AT_A)));
        assertEquals(
                "80049527000000000000008c05484f574459944b144a87d6120086948c093132372e302e302e31944d51c38694869486942e",
                said(Dialect.F25, new Join(A, AT_A)));
        assertEquals("80049508000000000000008c044a4f494e942e", said(Dialect.F23, new ListRequest()));
        assertEquals("80049509000000000000008c0548454c4c4f942e", said(Dialect.F24, new Hello()));
    }

    @Test
    void readsMembers() throws MalformedMessageException {
        assertEquals(
                new Members(ImmutableMap.of(A, AT_A, B, AT_B)), answer(Dialect.F22, new Join(A, AT_A), TWO_MEMBERS));
    }

    @Test
    void readsAddresses() throws MalformedMessageException {
        assertEquals(
                new Addresses(ImmutableList.of(
                        Address.of("cs1.seattleu.edu", 21313),
                        Address.of("cs2.seattleu.edu", 33313),
                        Address.of("localhost", 23015))),
                answer(
                        Dialect.F19,
                        new ListRequest(),
                        "80049562000000000000005d94287d94288c04686f7374948c106373312e73656174746c65752e656475948c04706f"
                                + "7274944d4153757d942868028c106373322e73656174746c65752e6564759468044d2182757d94286802"
                                + "8c096c6f63616c686f73749468044de75975652e"));
    }

    @Test
    void readsAnErrorWithoutAPickle() throws MalformedMessageException {
        assertEquals(
                new Reply("Expected a pickled message, got b'hello world'", false),
                answer(
                        Dialect.F19,
                        new ListRequest(),
                        "45787065637465642061207069636b6c6564206d6573736167652c20676f7420622768656c6c6f20776f726c64270a"));
    }

    @ParameterizedTest
    @CsvSource({
        "80049540000000000000008c024f4b947d94284b014a41420f0086948c093132372e302e302e31944d9b9586944b644a454b4c0086948c093132372e302e302e31944d6bd986947586942e",
        "80049509000000000000008c024f4b944e86942e",
        "80049506000000000000008c024f4b942e",
        "8004950a000000000000008c06474f545f4954942e"
    })
    void readsEveryFormOfAnswer(String answer) throws MalformedMessageException {
        Election question = new Election(Optional.of(A), Optional.of(B), ImmutableMap.of(A, AT_A), Optional.empty());

        assertEquals(Ok.class, answer(Dialect.F19, question, answer).getClass());
        assertEquals(new ProbeAnswer(), answer(Dialect.F25, new Probe(), answer));
    }

    @Test
    void readsEveryFormOfAnnouncement() throws MalformedMessageException {
        ProcessId leader = new ProcessId(100, 5000005);

        Coordinator dictOfOne = (Coordinator) heard(
                peer(Dialect.F25),
                "8004952e000000000000008c0b434f4f5244494e41544f52947d944b644a454b4c0086948c093132372e302e302e31944db5cd"
                        + "86947386942e");
        Coordinator triple = (Coordinator) heard(
                peer(Dialect.F25),
                "8004952b000000000000008c0b434f4f5244494e41544f52944b644a454b4c0086948c093132372e302e302e31944d138a86948"
                        + "7942e");
        Coordinator identity = (Coordinator)
                heard(peer(Dialect.F19), "8004951a000000000000008c0b495f414d5f4c4541444552944b644a454b4c00869486942e");
        Coordinator addressed = (Coordinator) heard(
                peer(Dialect.F25),
                "8004958c000000000000008c0b495f414d5f4c4541444552947d94284b144a87d6120086948c093132372e302e302e31944d51c3"
                        + "86944b824a45a0400086948c093132372e302e302e31944d52c386944b014a41420f0086948c093132372e302e302e"
                        + "31944d57d086944b644a454b4c0086948c093132372e302e302e31944d226f86947586944b644a454b4c0086946808"
                        + "869486942e");

        assertEquals(Optional.of(leader), dictOfOne.leader());
        assertEquals(Optional.of(leader), triple.leader());
        assertEquals(ImmutableMap.of(leader, Address.of("127.0.0.1", 35347)), triple.members());
        assertEquals(Optional.of(leader), identity.leader());
        assertEquals(Optional.of(leader), addressed.leader());
        assertEquals(4, addressed.members().size());
    }

    @Test
    void writesTheAnnouncementOfEachTerm() {
        ProcessId leader = new ProcessId(100, 5000005);
        Coordinator message = new Coordinator(
                Optional.of(leader),
                Optional.empty(),
                ImmutableMap.of(leader, Address.of("127.0.0.1", 52661)),
                Optional.empty());

        assertEquals(
                "8004952e000000000000008c0b434f4f5244494e41544f52947d944b644a454b4c0086948c093132372e302e302e31944db5cd"
                        + "86947386942e",
                said(Dialect.F23, message));
        assertEquals(
                "8004951a000000000000008c0b495f414d5f4c4541444552944b644a454b4c00869486942e",
                said(Dialect.F25, message));
        assertEquals("8004950c000000000000008c0550524f4245944e86942e", said(Dialect.F25, new Probe()));
    }

    /** The bytes of CPython for the tuples of the published programs: {@code pickle.dumps(message, 4)}. */
    @Test
    void asksAndAnswersAsTheProgramsOfF24Do() throws MalformedMessageException {
        ProcessId self = new ProcessId(149, 1000003);
        String identity = "80049517000000000000008c08454c454354494f4e944b954a43420f00869486942e";
        Election election = new Election(
                Optional.of(self), Optional.of(B), ImmutableMap.of(self, AT_A), Optional.of(Asking.IDENTITY));

        assertEquals(identity, said(Dialect.F24, election));
        Election heard = (Election) heard(peer(Dialect.F24), identity);
        assertEquals(Optional.of(self), heard.from());
        assertEquals(
                "80049512000000000000008c024f4b944d2b014a42420f00869486942e",
                said(
                        Dialect.F24,
                        new Ok(
                                Optional.of(new ProcessId(299, 1000002)),
                                ImmutableMap.of(),
                                heard.shape().flatMap(asking -> asking.answering))));
        assertEquals(
                "('ELECTION', (20, 1234567), {(20, 1234567): ('127.0.0.1', 50001)})",
                python(said(
                        Dialect.F24,
                        new Election(Optional.of(A), Optional.of(B), ImmutableMap.of(A, AT_A), Optional.empty()))));
    }

    private static String python(String hex) throws MalformedMessageException {
        return PythonText.repr(new PickleReader(PickleLimits.ofBytes(hex.length()))
                .read(ByteBuffer.wrap(HexFormat.of().parseHex(hex)))
                .orElseThrow());
    }

    /** What the published GCD answered to the same bytes. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "80044b052e | Malformed message",
                "80049509000000000000008c0548454c4c4f942e | Malformed message",
                "8004950c000000000000008c0550524f4245944e86942e | Unexpected message: PROBE",
                "8004950b000000000000008c044a4f494e944b0586942e | Malformed message data, expected ((days_to_bd,"
                        + " su_id), (host, port))"
            })
    void refusesRequestsWithTheTextsOfPublishedGcds(String request, String answer) throws MalformedMessageException {
        assertEquals(new InvalidRequest(new Reply(answer, true)), heard(gcd(Lab.TWO), request));
    }

    /** Lab 1 sends the bare verb, and lab 2 adds an identity and an address. */
    @ParameterizedTest
    @CsvSource({"1, true, false", "2, false, true", "both, true, true"})
    void answersOnlyTheRequestsOfItsLab(String word, boolean lists, boolean joins) throws MalformedMessageException {
        Lab lab = word.equals("1") ? Lab.ONE : word.equals("2") ? Lab.TWO : Lab.BOTH;

        assertEquals(lists, heard(gcd(lab), "564a4f494e0a70300a2e").equals(new ListRequest()));
        assertEquals(joins, heard(gcd(lab), JOIN).equals(new Join(A, AT_A)));
    }

    @ParameterizedTest
    @CsvSource({"LOCAL, false", "ANY, true"})
    void listsMembersOnOtherHostsOnlyIfConfigured(Hosts hosts, boolean isListed) throws MalformedMessageException {
        GcdServer.Config config =
                new GcdServer.Config(Lab.TWO, hosts, Optional.empty(), Formats.published(Dialect.F22, 4));
        Join join = new Join(A, Address.of("192.0.2.7", 50001));

        assertEquals(
                isListed,
                heard(GroupTransport.gcd(config).codec(SELF), said(Dialect.F22, join))
                        .equals(join));
    }

    @Test
    void resolvesTheNamesOfTheLocalHost() throws MalformedMessageException {
        assertEquals(
                new Join(B, AT_B),
                heard(
                        gcd(Lab.BOTH),
                        "80049526000000000000008c044a4f494e944b824a45a0400086948c096c6f63616c686f7374944d52c3869486948694"
                                + "2e"));
        assertEquals(new ListRequest(), heard(gcd(Lab.BOTH), "564a4f494e0a70300a2e"));
    }

    @Test
    void answersBytesThatAreNoPickle() throws MalformedMessageException {
        InvalidRequest garbage =
                new InvalidRequest(new Reply("Expected a pickled message, got b'hello world'\n", false));
        InvalidRequest half = new InvalidRequest(new Reply("Expected a pickled message, got b'\\x80\\x04'\n", false));
        Codec<GroupMessage> codec = gcd(Lab.TWO);
        ByteBuffer begun = ByteBuffer.wrap(new byte[] {(byte) 0x80, 4});

        assertEquals(garbage, heard(gcd(Lab.TWO), "hello world".getBytes(StandardCharsets.US_ASCII)));
        assertEquals(Optional.empty(), codec.decode(begun));
        assertEquals(half, codec.decodeLast(begun).orElseThrow().message());
    }

    @Test
    void refusesMeaninglessMessagesOfPeers() {
        for (String nonsense : new String[] {"80044b2a2e", "ff", "80048c05564f5445944e86942e", "636f730a"}) {
            assertThrows(MalformedMessageException.class, () -> heard(peer(Dialect.F22), nonsense));
        }
    }

    /** {@link PythonReadsTest} compares the bytes of each shape with CPython. */
    @Test
    void sendsEachGivenShapeAsItWouldImitateIt() {
        ImmutableMap<ProcessId, Address> members = ImmutableMap.of(A, AT_A, B, AT_B);
        for (Asking shape : Asking.values()) {
            assertEquals(
                    said(Dialect.F22, new Election(Optional.of(A), Optional.of(B), members, Optional.of(shape))),
                    said(
                            Optional.of(shape),
                            Optional.empty(),
                            Optional.empty(),
                            new Election(Optional.of(A), Optional.of(B), members, Optional.empty())));
        }
        for (Answering shape : Answering.values()) {
            assertEquals(
                    said(Dialect.F22, new Ok(Optional.of(B), members, Optional.of(shape))),
                    said(
                            Optional.empty(),
                            Optional.of(shape),
                            Optional.empty(),
                            new Ok(Optional.of(B), members, Optional.empty())));
        }
        for (Announcing shape : Announcing.values()) {
            assertEquals(
                    said(Dialect.F22, new Coordinator(Optional.of(B), Optional.of(A), members, Optional.of(shape))),
                    said(
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(shape),
                            new Coordinator(Optional.of(B), Optional.of(A), members, Optional.empty())));
        }
    }

    private static String said(
            Optional<Asking> asking,
            Optional<Answering> answering,
            Optional<Announcing> announcing,
            GroupMessage message) {
        Optional<DialectOverrides.Verb> usual = Optional.empty();
        DialectOverrides overrides =
                new DialectOverrides(usual, usual, usual, usual, usual, usual, asking, answering, announcing);
        ByteSink out = new ByteSink();
        GroupTransport.peer(new MessageFormat(Dialect.F22, 4, overrides))
                .codec(SELF)
                .encode(message, out);
        return hex(out);
    }

    @Test
    void sendsAGivenVerbAndShapeWhateverThePeerUses() {
        DialectOverrides overrides = new DialectOverrides(
                Optional.empty(),
                Optional.empty(),
                Optional.of(DialectOverrides.Verb.parse("VOTE")),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Asking.BARE),
                Optional.empty(),
                Optional.empty());
        ByteSink out = new ByteSink();

        GroupTransport.peer(new MessageFormat(Dialect.F24, 4, overrides))
                .codec(SELF)
                .encode(
                        new Election(Optional.of(A), Optional.of(B), ImmutableMap.of(), Optional.of(Asking.TRIPLE)),
                        out);

        assertEquals("80049508000000000000008c04564f5445942e", hex(out)); // pickle.dumps('VOTE', 4)
    }
}
