package dsim.algorithms.gcd;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;

/** Says how long the first client of lab 1 that finishes has needed for its greetings. */
final class GreetingAnswer implements ReportObserver {

    private final Map<Address, Long> startedAtNanos = new HashMap<>();
    private final Multiset<Address> answers = HashMultiset.create();
    private final Multiset<Address> failures = HashMultiset.create();
    private String sentence = "";

    @Override
    public void on(TraceEvent event) {
        Address node = event.node();
        if (event.kind() == TraceEvent.Kind.START) {
            startedAtNanos.put(node, event.timeNanos());
            answers.setCount(node, 0);
            failures.setCount(node, 0);
        } else if (event.subject() instanceof GcdObservation.MemberAnswered) {
            answers.add(node);
        } else if (event.subject() instanceof GcdObservation.MemberUnreachable) {
            failures.add(node);
        } else if (event.subject() instanceof GcdObservation.Finished && sentence.isEmpty()) {
            sentence = node.host() + " finishes "
                    + Numbers.seconds((event.timeNanos() - startedAtNanos.getOrDefault(node, 0L)) / 1e9)
                    + " after its start, with answers from " + answers.count(node) + " of "
                    + Numbers.counted(answers.count(node) + failures.count(node), "member") + ".";
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        return ImmutableList.of(Answer.of(sentence));
    }
}
