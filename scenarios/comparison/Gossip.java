import dsim.actor.Address;
import dsim.algorithm.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

sealed interface Message {}

record Rumour(int origin, int number) implements Message {}

record Connect() implements Message {}

record Ping() implements Message {}

record Pong() implements Message {}

/// The traffic of the gossip lab, without its seeds: a peer links to the first half of the earlier peers.
@Node.Scenario("""
        network: {latency: 5ms..50ms}
        stop: {at: 420s}""")
class Gossip extends Node<Message> {
    final int me = nodes().indexOf(self());
    final List<Address> links = new ArrayList<>();
    final Set<Rumour> seen = new HashSet<>();
    int sent;

    @Override
    public void onStart() {
        setTimer("join", Duration.ofSeconds(3L * me));
    }

    @Override
    public void onTimer(Object timer) {
        if (timer.equals("join")) {
            links.addAll(nodes().subList(0, (me + 1) / 2));
            sendToLinks(new Connect());
            setTimer("say", Duration.ofSeconds(15));
            setTimer("ping", Duration.ofSeconds(13));
        } else if (timer.equals("say")) {
            spread(new Rumour(me, ++sent));
            if (sent < 10) {
                setTimer(timer, Duration.ofSeconds(5));
            }
        } else {
            sendToLinks(new Ping());
            setTimer(timer, Duration.ofSeconds(13));
        }
    }

    @Override
    public void onMessage(Address from, Message message) {
        switch (message) {
            case Rumour rumour -> spread(rumour);
            case Connect _ -> links.add(from);
            case Ping _ -> send(from, new Pong());
            case Pong _ -> {}
        }
    }

    void spread(Rumour rumour) {
        if (seen.add(rumour)) {
            sendToLinks(rumour);
        }
    }

    void sendToLinks(Message message) {
        for (Address peer : links) {
            send(peer, message);
        }
    }
}
