package dsim.algorithms.gcd.report;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Appearance.Meaning;
import dsim.algorithms.gcd.protocol.GcdObservation.ListReceived;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberAnswered;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberUnreachable;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.Map;
import java.util.function.Function;

/// Shows at each member of lab 1 whether it has answered the client's greeting.
public final class GreetingAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        String client = event.node().host();
        if (event.subject() instanceof ListReceived list) {
            String members = Numbers.counted(list.members().size(), "member");
            return ImmutableMap.of(
                    event.node(), Appearance.of("knows " + members).news(client + " gets a list of " + members));
        } else if (event.subject() instanceof MemberAnswered greeted) {
            return ImmutableMap.of(
                    greeted.member(),
                    Appearance.of("has answered")
                            .group("has answered", Meaning.SETTLED)
                            .news(client + " gets a greeting from "
                                    + greeted.member().name()));
        } else if (event.subject() instanceof MemberUnreachable silent) {
            return ImmutableMap.of(
                    silent.member(),
                    Appearance.of(silent.why())
                            .wrong("has not answered")
                            .news(silent.member().name() + ": " + silent.why()));
        }
        return ImmutableMap.of();
    }
}
