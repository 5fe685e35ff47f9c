package dsim.algorithms.gcd.report;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.advice.PassiveObserver;
import dsim.algorithms.gcd.history.Greetings;
import dsim.algorithms.gcd.history.Greetings.Client;
import dsim.algorithms.gcd.history.Greetings.Reply;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import java.util.Comparator;
import java.util.List;

/// The answer of lab 1, simulated or live: each member with its greeting, or the reason why none came.
public record GreetingAnswer(Greetings history) implements PassiveObserver {

    private static final int SHOWN_MAX = 9;

    @Override
    public ImmutableList<Section> sections() {
        List<Client> clients = history.clients();
        if (clients.isEmpty()) {
            return ImmutableList.of();
        }
        Client first = clients.getFirst();
        List<Reply> replies = first.replies();
        String who = clients.size() == 1 ? "the client" : first.name;
        String result = first.withoutList()
                .map(why -> "The GCD gives " + who + " no list: " + why + ".")
                .orElse("The GCD lists " + Numbers.counted(replies.size(), "member") + ", and " + who + " gets "
                        + Numbers.counted(first.answers(), "answer") + ".");
        String time = first.tookNanos().isPresent()
                ? "The client finishes "
                        + Numbers.seconds(Numbers.inSeconds(first.tookNanos().getAsLong())) + " after its start."
                : "The client does not finish.";
        long answers = clients.stream().mapToLong(Client::answers).sum();
        String together = "Together, the " + Numbers.counted(clients.size(), "client") + " get "
                + Numbers.counted(answers, "answer") + ".";
        Answer answer = clients.size() == 1 ? Answer.of(time, result) : Answer.of(time, result, together);
        Table members = table("Members", replies);
        return ImmutableList.of(members, answer.showing(replies.size() <= SHOWN_MAX ? members : examples(replies)));
    }

    /// Of many members, a short answer prefers the members that have not answered.
    private static Table examples(List<Reply> all) {
        List<Reply> shown = all.stream()
                .sorted(Comparator.comparing(Reply::isGreeting))
                .limit(SHOWN_MAX)
                .toList();
        return table(SHOWN_MAX + " of " + Numbers.counted(all.size(), "member"), shown);
    }

    private static Table table(String title, List<Reply> shown) {
        return Table.of("members", title, shown)
                .words("member", "member", reply -> reply.member().name())
                .with(Column.below("answer", "answer"), Reply::text)
                .build();
    }
}
