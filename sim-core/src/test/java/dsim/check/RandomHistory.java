package dsim.check;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/// Makes histories of clients that use a real variable, so they are linearizable by construction.
///
/// @param values how many different values are written; 0 if all are distinct
/// @param timeouts the share of operations that get no answer; half of them take effect
record RandomHistory(int clients, int values, double timeouts, boolean hasCas) {

    private static final Address CLIENT = Address.of("c", 1);

    List<Operation> draw(int operations, long seed) {
        Random random = new Random(seed);
        List<Operation> history = new ArrayList<>();
        Map<Integer, Operation> inFlight = new HashMap<>();
        Optional<String> stored = Optional.empty();
        for (int id = 0; id < operations || !inFlight.isEmpty(); ) {
            int client = random.nextInt(clients);
            Operation message = inFlight.remove(client);
            if (message == null && id < operations) {
                Operation request = request(id++, stored, random);
                history.add(request);
                inFlight.put(client, request);
            }
            if (message == null || random.nextDouble() < timeouts / 2) {
                continue;
            }
            if (message instanceof Operation.Done) {
                history.add(message);
            } else if (message instanceof Operation.CompareAndSet cas) {
                boolean swaps = cas.expected().equals(stored);
                stored = swaps ? cas.value() : stored;
                inFlight.put(client, new Operation.Done(cas.id(), Optional.of(answer(swaps))));
            } else {
                stored = message instanceof Operation.Write write ? Optional.of(write.value()) : stored;
                inFlight.put(client, new Operation.Done(message.id(), stored));
            }
        }
        return history;
    }

    /// The answer to a compare-and-set, whose letter case does not matter.
    static String answer(boolean swaps) {
        return swaps ? "True" : "FALSE";
    }

    private Operation request(int id, Optional<String> stored, Random random) {
        String value = "v" + (values == 0 ? id : random.nextInt(values));
        return switch (random.nextInt(hasCas ? 3 : 2)) {
            case 0 -> new Operation.Read(id, "");
            case 1 -> new Operation.Write(id, "", value);
            default -> new Operation.CompareAndSet(id, "", stored, Optional.of(value));
        };
    }

    /// Appends two writes, and a read of the older value.
    static List<Operation> withStaleRead(List<Operation> history) {
        return ImmutableList.<Operation>builder()
                .addAll(history)
                .add(new Operation.Write(-1, "", "old"), new Operation.Done(-1, Optional.empty()))
                .add(new Operation.Write(-2, "", "new"), new Operation.Done(-2, Optional.empty()))
                .add(new Operation.Read(-3, ""), new Operation.Done(-3, Optional.of("old")))
                .build();
    }

    /// The time of each event is its position, from 1.
    static Verdict verdict(List<Operation> history) {
        Linearizable check = new Linearizable("linearizable", Linearizable.Model.MAP);
        TraceEvent event = new TraceEvent();
        for (int i = 0; i < history.size(); i++) {
            check.on(event.set(TraceEvent.Kind.OBSERVATION, i + 1, CLIENT, history.get(i)));
        }
        return check.verdict(history.size());
    }
}
