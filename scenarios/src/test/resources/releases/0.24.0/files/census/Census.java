import dsim.actor.Address;
import dsim.algorithm.Node;
import dsim.algorithm.Param;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

sealed interface Message {}

record Known(Set<Integer> ids) implements Message {}

record Settings(@Param(value = "the number of rounds", byDefault = "4", min = "1") int rounds) {}

/// In each round, a node tells its neighbours all ids that it knows. Then it decides how many nodes there are.
class Census extends Node<Message> {
    final int rounds;
    @Persistent int round;
    @Persistent Set<Integer> ids = new HashSet<>();

    Census(Settings settings) {
        rounds = settings.rounds();
    }

    public void onStart() {
        ids.add(id());
        setTimer("round", Duration.ofMillis(1000 + random().below(10)));
    }

    public void onTimer(Object timer) {
        if (round < rounds) {
            round++;
            sendAll(new Known(ids));
            setTimer(timer, Duration.ofSeconds(1));
            return;
        }
        decide(ids.size());
        if (ids.stream().allMatch(other -> other <= id())) lead();
    }

    public void onMessage(Address from, Message message) {
        switch (message) {
            case Known known -> ids.addAll(known.ids());
        }
    }

    @Always
    boolean knowsItself() {
        return ids.contains(id());
    }

    @Finally
    static boolean allKnowAll(List<Census> all) {
        return all.stream().allMatch(node -> node.ids.size() == all.size());
    }

    @Measure
    static int known(List<Census> all) {
        return all.stream().mapToInt(node -> node.ids.size()).sum();
    }

    @Formula
    static int oneForEachRoundAndNeighbour(List<Census> all) {
        return all.stream().mapToInt(node -> node.rounds * node.neighbours().size()).sum();
    }
}
