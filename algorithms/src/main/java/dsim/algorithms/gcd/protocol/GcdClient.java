package dsim.algorithms.gcd.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.algorithm.Param;
import dsim.algorithms.gcd.protocol.GcdObservation.Finished;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdRefused;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdUnreachable;
import dsim.algorithms.gcd.protocol.GcdObservation.ListReceived;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberAnswered;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberUnreachable;
import dsim.algorithms.gcd.protocol.GroupMessage.Addresses;
import dsim.algorithms.gcd.protocol.GroupMessage.Hello;
import dsim.algorithms.gcd.protocol.GroupMessage.ListRequest;
import dsim.algorithms.gcd.protocol.GroupMessage.Reply;
import dsim.algorithms.pickle.PythonText;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;

/// The client of lab 1: asks a GCD for the members and greets all of them at once, so that a dead one delays no other.
public final class GcdClient implements Actor<GroupMessage, GcdClient.Timer> {

    /// The timers of the client: one for the GCD, and one for each member.
    public sealed interface Timer {

        record GcdTimeout() implements Timer {}

        record AnswerTimeout(Address member) implements Timer {}

        /// Time to call the GCD again. It runs in another process, which may have been started meanwhile.
        record NextCall() implements Timer {}
    }

    public record Config(
            @Param(value = "GCD where the group meets", byDefault = "gcd")
            Address gcd,

            @Param(value = "how long to wait for the GCD", byDefault = "5s", min = "1ns")
            Duration gcdWithin,

            @Param(value = "how long to wait for each member", byDefault = "1.5s", min = "1ns")
            Duration answerWithin,

            MessageFormat format) {}

    private static final Duration CALL_AGAIN_AFTER = Duration.ofSeconds(2);

    private final Config config;
    private final Address gcd;
    private final HostContext<GroupMessage, Timer> context;
    private final Set<Address> greeted = new LinkedHashSet<>();
    private boolean isListed;

    public GcdClient(Config config, Context<GroupMessage, Timer> context) {
        this.config = config;
        this.gcd = config.gcd();
        this.context = HostContext.of(context);
    }

    @Override
    public void onStart() {
        askGcd();
    }

    private void askGcd() {
        context.send(gcd, new ListRequest());
        context.setTimer(new Timer.GcdTimeout(), config.gcdWithin());
    }

    @Override
    public void onMessage(Address from, GroupMessage message) {
        if (!isListed && from.equals(gcd)) {
            onGcd(message);
        } else if (greeted.contains(from)) {
            isDone(
                    from,
                    message instanceof Reply sentence
                            ? new MemberAnswered(from, PythonText.line(sentence.text()))
                            : new MemberUnreachable(from, "invalid answer"));
        }
    }

    private void onGcd(GroupMessage message) {
        context.cancelTimer(new Timer.GcdTimeout());
        context.close(gcd);
        isListed = true;
        if (message instanceof Addresses addresses) {
            context.emit(new ListReceived(addresses.members()));
            addresses.members().forEach(this::greet);
        } else if (message instanceof Reply sentence
                && sentence.isPickled()
                && sentence.text().equals("[]")) {
            context.emit(new ListReceived(ImmutableList.of()));
        } else if (message instanceof Reply sentence) {
            context.emit(new GcdRefused(PythonText.line(sentence.text())));
        }
        finish();
    }

    private void greet(Address member) {
        greeted.add(member);
        context.send(member, new Hello());
        context.setTimer(new Timer.AnswerTimeout(member), config.answerWithin());
    }

    @Override
    public void onTimer(Timer timer) {
        if (timer instanceof Timer.AnswerTimeout waited) {
            isDone(
                    waited.member(),
                    new MemberUnreachable(waited.member(), "no answer within " + millis(config.answerWithin())));
        } else if (timer instanceof Timer.NextCall) {
            askGcd();
        } else {
            noGcd("no answer within " + millis(config.gcdWithin()));
        }
    }

    private static String millis(Duration wait) {
        return wait.toMillis() + " ms";
    }

    @Override
    public void onDisconnect(Address peer, DisconnectReason why) {
        if (greeted.contains(peer)) {
            isDone(peer, new MemberUnreachable(peer, GcdObservation.why(why, context.disconnectCause())));
        } else if (!isListed && peer.equals(gcd)) {
            noGcd(GcdObservation.why(why, context.disconnectCause()));
        }
    }

    private void noGcd(String why) {
        context.cancelTimer(new Timer.GcdTimeout());
        context.close(gcd);
        context.emit(new GcdUnreachable(why));
        if (context.adaptsToOtherProcesses()) {
            context.setTimer(new Timer.NextCall(), CALL_AGAIN_AFTER);
        } else {
            isListed = true;
            finish();
        }
    }

    private void isDone(Address member, GcdObservation fact) {
        greeted.remove(member);
        context.cancelTimer(new Timer.AnswerTimeout(member));
        context.close(member);
        context.emit(fact);
        finish();
    }

    private void finish() {
        if (greeted.isEmpty()) {
            context.emit(new Finished());
        }
    }
}
