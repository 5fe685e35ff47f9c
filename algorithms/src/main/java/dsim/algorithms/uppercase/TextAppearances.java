package dsim.algorithms.uppercase;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Appearance.Meaning;
import dsim.algorithm.Deployment;
import dsim.algorithms.uppercase.Uppercase.ClientConfig;
import dsim.algorithms.uppercase.Uppercase.Protocol;
import dsim.algorithms.uppercase.UppercaseObservation.Answered;
import dsim.algorithms.uppercase.UppercaseObservation.Asked;
import dsim.algorithms.uppercase.UppercaseObservation.Cut;
import dsim.algorithms.uppercase.UppercaseObservation.Failed;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Shows each client's text and its answer. For each kind of outcome, it sketches the first request that has ended that
/// way.
final class TextAppearances implements Function<TraceEvent, Map<Address, Appearance>> {
    private static final int TEXT_MAX = 20;
    private static final int ROWS_MAX = 8;
    private static final Address NETWORK = Address.of("(network)", 0);

    /// A row of a sketch. The network is a place too.
    private record Row(long atNanos, String place, String action) {}

    private final Map<Address, ClientConfig> clients = new HashMap<>();

    /// The rows of each open request, by the host of its client.
    private final Map<String, List<Row>> open = new HashMap<>();

    private final Set<String> explained = new HashSet<>();

    TextAppearances(Deployment<ClientConfig> run) {
        run.groups().forEach(group -> group.nodes().forEach(node -> clients.put(node, group.config())));
    }

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        Address node = event.node();
        ClientConfig client = clients.get(node);
        if (event.subject() instanceof Text text) {
            return onText(event, quoted(text.text()));
        }
        if (client == null || !(event.subject() instanceof UppercaseObservation observation)) {
            return ImmutableMap.of();
        }
        return switch (observation) {
            case Asked _ -> onAsked(node, client);
            case Answered answered -> onAnswered(event, client, answered);
            case Failed failed -> onFailed(event, client, failed);
            case Cut _ -> ImmutableMap.of(); // the client shows the part that has arrived
        };
    }

    private ImmutableMap<Address, Appearance> onAsked(Address node, ClientConfig client) {
        open.put(node.host(), new ArrayList<>());
        String text = quoted(client.text());
        String news = node.host() + " sends " + text + " over " + client.transport();
        return ImmutableMap.of(
                node,
                Appearance.of("sent " + text)
                        .group("waits for its answer", Meaning.PENDING)
                        .news(news)
                        .caption(news));
    }

    private ImmutableMap<Address, Appearance> onAnswered(TraceEvent event, ClientConfig client, Answered answered) {
        String answer = quoted(answered.text());
        Appearance served =
                Appearance.of(answer).group("has its answer", Meaning.SETTLED).share(1);
        String lesson = client.transport() == Protocol.UDP
                ? "over UDP, the text is one datagram, and the answer is another"
                : "over TCP, the client opens a connection, and the answer comes back through it";
        return conclude(event, served, "has its answer " + answer, lesson);
    }

    private ImmutableMap<Address, Appearance> onFailed(TraceEvent event, ClientConfig client, Failed failed) {
        Appearance unserved = Appearance.of("no answer").wrong("has given up");
        if (failed.reason().isEmpty()) {
            return conclude(event, unserved, "gives up", "the client does not count an empty datagram as an answer");
        }
        String lesson = client.transport() == Protocol.UDP
                ? "UDP neither repeats a datagram nor confirms its arrival, so a client needs a timeout"
                : "over TCP, the client waits until its connection fails or ends, or until its time is over";
        return conclude(event, unserved, "gives up: " + failed.reason(), lesson);
    }

    private ImmutableMap<Address, Appearance> onText(TraceEvent event, String text) {
        Address node = event.node();
        if (event.kind() == TraceEvent.Kind.DROP) {
            note(event, "network", "cannot deliver " + text + " (" + event.reason() + ")");
            String news = text + " does not reach " + event.peer().host();
            return ImmutableMap.of(NETWORK, Appearance.of("").step(news).news(news));
        } else if (event.kind() == TraceEvent.Kind.DELIVER) {
            note(event, node.host(), "receives " + text);
        } else if (event.kind() == TraceEvent.Kind.SEND) {
            note(event, node.host(), "sends " + text);
            if (!clients.containsKey(node)) {
                String news = node.host() + " answers " + event.peer().host() + " with " + text;
                return ImmutableMap.of(
                        node, Appearance.of("answered " + text).step(news).news(news));
            }
        }
        return ImmutableMap.of();
    }

    /// Adds a row to the open request of the client that sends or receives a message.
    private void note(TraceEvent event, String place, String action) {
        Address client = clients.containsKey(event.node()) ? event.node() : event.peer();
        List<Row> rows = open.get(client.host());
        if (rows != null && rows.size() < ROWS_MAX) {
            rows.add(new Row(event.timeNanos(), place, action));
        }
    }

    private ImmutableMap<Address, Appearance> conclude(
            TraceEvent event, Appearance look, String outcome, String lesson) {
        String client = event.node().host();
        Appearance ended = look.news(client + " " + outcome);
        List<Row> rows = open.remove(client);
        if (rows == null || !explained.add(lesson)) {
            return ImmutableMap.of(event.node(), ended);
        }
        rows.add(new Row(event.timeNanos(), client, outcome));
        Table table = Table.of("", "The request of " + client, rows)
                .words("", "time", row -> Numbers.fixed(Numbers.inSeconds(row.atNanos()), 3) + " s")
                .words("", "where", Row::place)
                .words("", "event", Row::action)
                .build();
        Appearance stage = look.news(lesson).sketch(table, rows.size() - 1);
        return ImmutableMap.of(event.node(), ended.stages(List.of(stage)));
    }

    private static String quoted(String text) {
        String shown = text.strip();
        if (shown.length() > TEXT_MAX) {
            boolean splitsCharacter = Character.isHighSurrogate(shown.charAt(TEXT_MAX - 1));
            shown = shown.substring(0, splitsCharacter ? TEXT_MAX - 1 : TEXT_MAX) + "…";
        }
        return "\"" + shown + "\"";
    }
}
