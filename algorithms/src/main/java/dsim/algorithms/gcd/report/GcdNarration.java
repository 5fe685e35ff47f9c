package dsim.algorithms.gcd.report;

import dsim.algorithm.Sentences;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.report.ElectionNarration;
import dsim.algorithms.gcd.protocol.GcdBully;
import dsim.algorithms.gcd.protocol.GcdObservation.Evicted;
import dsim.algorithms.gcd.protocol.GcdObservation.FailureFeigned;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdRefused;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdUnreachable;
import dsim.algorithms.gcd.protocol.GcdObservation.GreetingAnswered;
import dsim.algorithms.gcd.protocol.GcdObservation.ListReceived;
import dsim.algorithms.gcd.protocol.GcdObservation.ListSent;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberAnswered;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberUnreachable;
import dsim.algorithms.gcd.protocol.GcdObservation.MembersReceived;
import dsim.algorithms.gcd.protocol.GcdObservation.OrderAsked;
import dsim.algorithms.gcd.protocol.GcdObservation.OrderNotShown;
import dsim.algorithms.gcd.protocol.GcdObservation.OrderShown;
import dsim.algorithms.gcd.protocol.GcdObservation.Registered;
import dsim.algorithms.gcd.protocol.GcdObservation.RequestRefused;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/// Describes the observations of a GCD's group.
public final class GcdNarration {
    public static final Sentences SENTENCES = new Sentences()
            .on(
                    Registered.class,
                    (node, joined) -> node + " registers "
                            + (joined.listener().name().contains(":")
                                    ? ""
                                    : joined.listener().name() + " as ") + joined.id() + " at " + joined.listener()
                            + ": " + members(joined.members()))
            .on(Evicted.class, (node, evicted) -> node + " removes " + evicted.id())
            .on(
                    ListSent.class,
                    (node, list) -> node + " sends the list to " + list.client() + ": " + members(list.members()))
            .on(RequestRefused.class, (node, refused) -> node + " refuses a request: " + refused.answer())
            .on(
                    GreetingAnswered.class,
                    (node, greeted) -> node + " answers " + greeted.client() + ": " + greeted.answer())
            .on(
                    ListReceived.class,
                    (node, list) -> node + " receives the list: "
                            + members(list.members().size()))
            .on(
                    MemberAnswered.class,
                    (node, answered) -> node + " gets an answer from " + answered.member() + ": " + answered.answer())
            .on(
                    MemberUnreachable.class,
                    (node, silent) -> node + " gets no answer from " + silent.member() + ": " + silent.why())
            .on(MembersReceived.class, (node, received) -> node + " has joined: " + members(received.members()))
            .on(
                    FailureFeigned.class,
                    (node, feigned) -> String.format(
                            Locale.ROOT,
                            "%s pretends to fail for %.3f s",
                            node,
                            feigned.length().toMillis() / 1000.0))
            .on(
                    OrderAsked.class,
                    (node, asked) -> node + " asks " + asked.member() + " for an election, to see which identity wins")
            .on(
                    OrderShown.class,
                    (node, shown) ->
                            node + " sees that " + shown.member() + " lets " + GroupAnswer.rule(shown.order()) + " win")
            .on(OrderNotShown.class, (node, silent) -> node + " has seen no election of " + silent.member())
            .on(GcdRefused.class, (node, refused) -> node + " is refused by the GCD: " + refused.answer())
            .on(
                    GcdUnreachable.class,
                    (node, silent) -> node
                            + (silent.isAbsent() ? " cannot reach the GCD: " : " gets no list from the GCD: ")
                            + silent.why());

    private GcdNarration() {}
    /// Observations and election messages of members of lab 2, without probes.
    public static Function<TraceEvent, Optional<String>> ofElections() {
        ElectionNarration election =
                new ElectionNarration(GroupMessage.COUNTED).withAnswerTimeout(GcdBully.Timer.ANSWER_TIMEOUT);
        return event -> {
            if (event.subject() instanceof GroupMessage.Members list) {
                election.learn(list.members());
            } else if (event.subject() instanceof GroupMessage.Election request) {
                election.learn(request.members());
            } else if (event.subject() instanceof GroupMessage.Coordinator announcement) {
                election.learn(announcement.members());
            } else if (event.subject() instanceof AcceptedLeader accepted) {
                return Optional.of(event.node().host() + " follows " + election.name(accepted.leader()));
            }
            return SENTENCES.apply(event).or(() -> election.apply(event));
        };
    }

    /// Names the program whose request a GCD refuses: the sender of the last message.
    public static final class OfServer implements Function<TraceEvent, Optional<String>> {
        private String sender = "";

        @Override
        public Optional<String> apply(TraceEvent event) {
            if (event.kind() == TraceEvent.Kind.DELIVER) {
                sender = event.peer().host();
            }
            return SENTENCES
                    .apply(event)
                    .map(sentence ->
                            event.subject() instanceof RequestRefused ? sentence + " (from " + sender + ")" : sentence);
        }
    }

    private static String members(int count) {
        return Numbers.counted(count, "member");
    }
}
