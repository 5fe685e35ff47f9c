package dsim.algorithms.gcd.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithms.gcd.protocol.GcdObservation.Finished;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdRefused;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdUnreachable;
import dsim.algorithms.gcd.protocol.GcdObservation.ListReceived;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberAnswered;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberUnreachable;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The answer of lab 1, simulated or live: each member with its greeting, or the reason why none came. */
public final class GreetingAnswer implements ReportObserver {

    private static final int SHOWN_MAX = 9;

    private record Reply(Address member, String text, boolean isGreeting) {}

    /** The facts that one client has reported since its last start. */
    private static final class Client {
        final String name;
        final long startNanos;
        final List<Reply> replies = new ArrayList<>();
        final Set<Address> awaited = new LinkedHashSet<>();
        Optional<String> withoutList = Optional.of("the run ends before an answer");
        OptionalLong tookNanos = OptionalLong.empty();
        int answers;
        boolean hasCrashed;

        Client(String name, long startNanos) {
            this.name = name;
            this.startNanos = startNanos;
        }

        void on(TraceEvent event) {
            if (event.subject() instanceof ListReceived list) {
                withoutList = Optional.empty();
                awaited.addAll(list.members());
            } else if (event.subject() instanceof GcdUnreachable none) {
                withoutList = Optional.of(none.why());
            } else if (event.subject() instanceof GcdRefused refused) {
                withoutList = Optional.of("it answers '" + refused.answer() + "'");
            } else if (event.subject() instanceof MemberAnswered greeted) {
                add(new Reply(greeted.member(), greeted.answer(), true));
                answers++;
            } else if (event.subject() instanceof MemberUnreachable silent) {
                add(new Reply(silent.member(), silent.why(), false));
            } else if (event.kind() == TraceEvent.Kind.CRASH && tookNanos.isEmpty()) {
                hasCrashed = true;
                withoutList = withoutList.map(any -> "the client crashes first");
            } else if (event.subject() instanceof Finished) {
                tookNanos = OptionalLong.of(event.timeNanos() - startNanos);
            }
        }

        private void add(Reply reply) {
            awaited.remove(reply.member);
            replies.add(reply);
        }

        private List<Reply> all() {
            List<Reply> all = new ArrayList<>(replies);
            String silence = "no answer before " + (hasCrashed ? "the client crashes" : "the end of the run");
            awaited.forEach(member -> all.add(new Reply(member, silence, false)));
            return all;
        }

        Table members() {
            return table("Members", all());
        }

        /** Of many members, a short answer prefers the members that have not answered. */
        Table examples() {
            List<Reply> all = all();
            return all.size() <= SHOWN_MAX
                    ? members()
                    : table(
                            SHOWN_MAX + " of " + Numbers.counted(all.size(), "member"),
                            all.stream()
                                    .sorted(Comparator.comparing(Reply::isGreeting))
                                    .limit(SHOWN_MAX)
                                    .toList());
        }

        private static Table table(String title, List<Reply> shown) {
            return Table.of("members", title, shown)
                    .words("member", "member", reply -> reply.member().name())
                    .with(Column.below("answer", "answer"), Reply::text)
                    .build();
        }
    }

    private final ImmutableSet<String> names;
    private final Map<String, Client> clients = new LinkedHashMap<>();

    public GreetingAnswer(Deployment<?> run) {
        this.names = ImmutableSet.copyOf(Lists.transform(run.nodes(), Address::host));
    }

    @Override
    public void on(TraceEvent event) {
        String node = event.node().host();
        if (event.kind() == TraceEvent.Kind.START && names.contains(node)) {
            clients.put(node, new Client(node, event.timeNanos()));
        } else if (clients.containsKey(node)) {
            clients.get(node).on(event);
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        return clients.values().stream().findFirst().map(this::sections).orElse(ImmutableList.of());
    }

    private ImmutableList<Section> sections(Client first) {
        Table members = first.members();
        String who = clients.size() == 1 ? "the client" : first.name;
        String result = first.withoutList
                .map(why -> "The GCD gives " + who + " no list: " + why + ".")
                .orElse("The GCD lists " + Numbers.counted(members.rows().size(), "member") + ", and " + who + " gets "
                        + Numbers.counted(first.answers, "answer") + ".");
        String time = first.tookNanos.isPresent()
                ? "The client finishes " + Numbers.seconds(first.tookNanos.getAsLong() / 1e9) + " after its start."
                : "The client does not finish.";
        String all = clients.size() == 1
                ? ""
                : "Together, the " + Numbers.counted(clients.size(), "client") + " get "
                        + Numbers.counted(
                                clients.values().stream()
                                        .mapToLong(client -> client.answers)
                                        .sum(),
                                "answer") + ".";
        Table shown = first.examples();
        return ImmutableList.of(members, Answer.of(time, result, all).showing(shown));
    }
}
