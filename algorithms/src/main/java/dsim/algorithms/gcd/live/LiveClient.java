package dsim.algorithms.gcd.live;

import dsim.actor.Address;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.Param;
import dsim.algorithms.gcd.protocol.GcdObservation;
import dsim.algorithms.gcd.protocol.GcdObservation.Finished;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdRefused;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdUnreachable;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.trace.TraceEvent;
import java.util.Optional;

/// Ends `live gcd`, and explains why it got no list. [dsim.algorithms.gcd.report.GreetingAnswer] reports the greetings.
public final class LiveClient implements LiveObserver {

    public record Options(
            @Param(value = "address of the GCD", position = 1)
            Address gcd) {

        public String scenario() {
            return "nodes: {client: {run: gcd-client, params: {gcd: '" + gcd + "'}}}";
        }
    }

    private final Address gcd;

    private Optional<String> failure;

    private boolean isReplyForeign;
    private boolean isDone;

    public LiveClient(Address gcd) {
        this.gcd = gcd;
        this.failure = Optional.of(noList(gcd));
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof GcdObservation.ListReceived) {
            failure = Optional.empty();

        } else if (event.subject() instanceof GcdUnreachable none) {
            failure = Optional.of(noAnswer(gcd, none));
        } else if (event.subject() instanceof GroupMessage.Reply reply) {
            isReplyForeign = reply.foreignBytes().isPresent();
        } else if (event.subject() instanceof GcdRefused refused) {
            failure = Optional.of(refusal(gcd, refused, isReplyForeign));
        } else if (event.subject() instanceof Finished) {
            isDone = true;
        }
    }

    static String noAnswer(Address gcd, GcdUnreachable none) {
        return (none.isAbsent() ? "no GCD at " : "no list from the GCD at ") + gcd + ": " + none.why();
    }

    static String noList(Address gcd) {
        return "no list from the GCD at " + gcd + " before the time was over";
    }

    /// An answer in another protocol is not quoted here, because every live command quotes such bytes after its
    /// failure.
    static String refusal(Address gcd, GcdRefused refused, boolean isForeign) {
        if (isForeign) {
            return "no list from the GCD at " + gcd;
        }
        return "the GCD at " + gcd + " answers '" + refused.answer() + "'" + hint(gcd, refused.answer());
    }

    /// Advice for a client that was refused, chosen by the answers that the published daemons give.
    private static String hint(Address gcd, String answer) {
        if (answer.equals("Malformed message")) {
            return "; a GCD of lab 2 does so: use 'live bully " + gcd + "'";
        } else if (answer.startsWith("Unexpected message: (")) {
            return "; a GCD of lab 1 does so: use 'live gcd " + gcd + "'";
        } else if (answer.startsWith("Unexpected message") || answer.contains("invalid answer")) {
            return "; try another --dialect (f22 sends JOIN, f24 BEGIN, f25 HOWDY)";
        } else if (answer.startsWith("Only local")) {
            return "; run this on its machine, with the address 127.0.0.1:" + gcd.port();
        }
        return "; if that is no refusal, it may speak another protocol, so try another --dialect";
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public Optional<String> failure() {
        return failure;
    }
}
