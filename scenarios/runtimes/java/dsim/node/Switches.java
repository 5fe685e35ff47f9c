package dsim.node;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Stops threads before a store, a call or a monitor in the program's own code, so that data races show. The seed arms a share of
 * these places. Computing takes no virtual time, so threads are seldom ready together: one that is stopped stalls until another
 * has run, or for a short time. The stalls have a budget, so that they do not make the timeouts of the process expire.
 */
public final class Switches {

    /** The shares of armed places. With a small one, a long program has budget left for its rare places. */
    private static final double[] SHARES = {0.02, 0.1, 0.3};

    /** The number of visits for which an armed place always stalls. Later visits stall ever more rarely. */
    private static final int STALLS_PER_PLACE = 8;

    /** The longest stall, which is also the size of the budget. */
    private static final long LONGEST_STALL_NANOS = 100_000_000;

    /** One part in so many of the passing time returns to the budget. */
    private static final int REFILL_DIVISOR = 5;

    /** How often other threads may run during a stall. With many turns, a message makes several hops meanwhile. */
    private static final int[] TURNS = {1, 1, 1, 4, 16, 1000};

    private static final class Place {
        final Random draws;
        final boolean isArmed;
        int visits;

        Place(int key, String line) {
            draws = new Random(Entropy.mix(seed + key));
            isArmed = draws.nextDouble() < SHARES[Math.floorMod(seed, SHARES.length)]
                    && (LINES.isEmpty() || LINES.contains(line));
        }
    }

    private static final Map<Integer, Place> PLACES = new HashMap<>();
    private static final Set<String> LINES = new HashSet<>();
    private static boolean isOn;
    private static boolean hasSelector;
    private static boolean hasReported;
    private static long seed;
    private static long budget = LONGEST_STALL_NANOS;
    private static long refilledAt;

    private Switches() {}

    /** Turns switches on. With lines, only the armed places on them stop a thread. */
    public static void start(long processSeed, List<String> lines) {
        isOn = true;
        seed = processSeed;
        LINES.addAll(lines);
    }

    /** A single thread stalls too if it serves several sockets, since it then finds their events in another order. */
    public static void onSelect() {
        hasSelector = true;
        reportConcurrency();
    }

    /** Tells dsim once that switches can matter to this program. Of the threads, one is the runtime's. */
    static void reportConcurrency() {
        if (!hasReported && (Scheduler.TASKS.size() > 2 || hasSelector)) {
            hasReported = true;
            Channel.sendAhead("concurrent");
        }
    }

    static boolean isOn() {
        return isOn;
    }

    /** Called at each place. Of the threads, one is the runtime's. */
    public static void onPlace(int key, String line) {
        if (isOn && (Scheduler.TASKS.size() > 2 || hasSelector)) {
            Place place = PLACES.get(key);
            if (place == null) {
                place = new Place(key, line);
                PLACES.put(key, place);
            }
            if (place.isArmed
                    && place.draws.nextDouble() * ++place.visits < STALLS_PER_PLACE
                    && Scheduler.maySwitch()) {
                stall(line, LONGEST_STALL_NANOS >> place.draws.nextInt(7), TURNS[place.draws.nextInt(TURNS.length)]);
            }
        }
    }

    private static void stall(String line, long longest, int turnsAway) {
        long began = Clock.stepTime;
        long turns = Scheduler.turns;
        budget = Math.min(LONGEST_STALL_NANOS, budget + (began - refilledAt) / REFILL_DIVISOR);
        refilledAt = began;
        if (longest <= budget) {
            Channel.send("preempted", Channel.encode(line), Scheduler.TASKS.size() - 1);
            budget -= longest;
            Scheduler.suspend(() -> Scheduler.turns - turns >= turnsAway, Clock.after(longest));
            budget += Math.max(0, longest - (Clock.stepTime - began));
        } else if (Scheduler.TASKS.stream().anyMatch(task -> task != Scheduler.current && task.isReady())) {
            Channel.send("preempted", Channel.encode(line), Scheduler.TASKS.size() - 1);
            Scheduler.suspend(null, 0);
        }
    }
}
