package dsim.algorithms.gcd.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.Announcing;
import dsim.algorithms.gcd.protocol.Answering;
import dsim.algorithms.gcd.protocol.Asking;
import dsim.algorithms.gcd.protocol.Dialect;
import dsim.algorithms.gcd.protocol.Formats;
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
import dsim.codec.ByteSink;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * All that is sent is what CPython reads. The oracle is a file of everything that may be sent to Python programs, in all terms,
 * shapes and protocols, each once, and behind it what CPython 3.11 says that it is: {@code repr(pickle.loads(bytes))}. It was
 * compared with the handouts by hand.
 */
class PythonReadsTest {

    private static final ProcessId A = new ProcessId(20, 1234567);
    private static final ProcessId B = new ProcessId(130, 4235333);
    private static final ImmutableMap<ProcessId, Address> BOTH = ImmutableMap.of(A, at(50001), B, at(50002));

    private static final ImmutableList<GroupMessage> MESSAGES = ImmutableList.of(
            new ListRequest(),
            new Join(A, at(50001)),
            new Addresses(ImmutableList.of(at(50001), at(50002))),
            new Members(BOTH),
            new Members(ImmutableMap.of(A, at(50001))),
            new Reply("Unexpected message: NOPE", true),
            new Hello(),
            Greeting.to(at(40000)),
            new Election(Optional.of(A), Optional.of(B), BOTH, Optional.empty()),
            new Ok(Optional.of(B), BOTH, Optional.empty()),
            new Coordinator(Optional.of(B), Optional.of(A), BOTH, Optional.empty()),
            new Probe(),
            new ProbeAnswer());

    private static Address at(int port) {
        return Address.of("127.0.0.1", port);
    }

    private static String said(GroupMessage message, MessageFormat format) {
        ByteSink out = new ByteSink();
        GroupTransport.peer(format).codec(at(50001)).encode(message, out);
        return HexFormat.of().formatHex(out.toByteArray());
    }

    private static String read(String resource) throws IOException {
        try (InputStream file = Objects.requireNonNull(PythonReadsTest.class.getResourceAsStream(resource))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void messagesOfAllTermsShapesAndProtocols() throws IOException {
        ImmutableSet.Builder<String> said = ImmutableSet.builder();
        MessageFormat usual = Formats.published(Dialect.F22, 4);
        for (Dialect dialect : Dialect.values()) {
            MESSAGES.forEach(message -> said.add(said(message, Formats.published(dialect, 4))));
        }
        for (Asking shape : Asking.values()) {
            said.add(said(new Election(Optional.of(A), Optional.of(B), BOTH, Optional.of(shape)), usual));
        }
        for (Answering shape : Answering.values()) {
            said.add(said(new Ok(Optional.of(B), BOTH, Optional.of(shape)), usual));
        }
        for (Announcing shape : Announcing.values()) {
            said.add(said(new Coordinator(Optional.of(B), Optional.of(A), BOTH, Optional.of(shape)), usual));
        }
        for (int protocol = 2; protocol <= 5; protocol++) {
            MessageFormat format = Formats.published(Dialect.F22, protocol);
            MESSAGES.forEach(message -> said.add(said(message, format)));
        }

        ImmutableList<String> known = Splitter.on('\n')
                .omitEmptyStrings()
                .splitToStream(read("sent.txt"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .collect(ImmutableList.toImmutableList());
        assertEquals(known, said.build().asList());
    }

    @Test
    void eachMessageType() {
        ImmutableSet<Class<?>> sent = MESSAGES.stream().map(Object::getClass).collect(ImmutableSet.toImmutableSet());

        ImmutableSet<Class<?>> inside = ImmutableSet.of(InvalidRequest.class); // what a codec tells its own node
        assertEquals(
                ImmutableSet.of(),
                Arrays.stream(GroupMessage.class.getPermittedSubclasses())
                        .filter(type -> !sent.contains(type) && !inside.contains(type))
                        .collect(ImmutableSet.toImmutableSet()));
    }
}
