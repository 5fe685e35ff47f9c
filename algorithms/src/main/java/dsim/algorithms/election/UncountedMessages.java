package dsim.algorithms.election;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the types of programs' messages that {@code election.messages} does not know, and suggests how to count them. */
public final class UncountedMessages implements TraceSink {

    private static final ImmutableSet<TraceEvent.Kind> KINDS = Sets.immutableEnumSet(TraceEvent.Kind.SEND);
    private static final int NAMED_MAX = 8;

    /** The messages of one type. */
    private static final class Type {
        private final Payload first;
        private final Optional<String> kind;

        /** For each message, the type that its receiver had last sent to its sender. */
        private final Multiset<Type> repliesTo = HashMultiset.create();

        private long count;

        Type(Payload first) {
            this.first = first;
            this.kind = ElectionVerbs.kindOfType(first.type());
        }

        /** A pattern that finds these messages. The name of a type has an underscore where the content may have another sign. */
        String pattern() {
            String word = first.type().replaceFirst("^(GET|PUT)_", "");
            return word.equals("Data")
                    ? "PATTERN"
                    : "\\b" + (first.text().contains(word) ? word : word.replace('_', '.')) + "\\b";
        }
    }

    private record Direction(Address from, Address to) {}

    private final Map<String, Type> types = new LinkedHashMap<>();
    private final Map<Direction, Type> unanswered = new HashMap<>();

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return KINDS;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof Payload message) {
            Type type = types.computeIfAbsent(message.type(), any -> new Type(message));
            type.count++;
            Optional.ofNullable(unanswered.remove(new Direction(event.peer(), event.node())))
                    .ifPresent(type.repliesTo::add);
            unanswered.put(new Direction(event.node(), event.peer()), type);
        }
    }

    /** Whether the programs have sent a type that starts an election. */
    public boolean hasElection() {
        return known(ElectionCost.ELECTION).isPresent();
    }

    /** Whether the programs have sent an unknown type, but no known type for one of the steps of an election. */
    public boolean seemsIncomplete() {
        return !guesses().isEmpty();
    }

    /** Names the unknown types, with a line for the scenario that would count them. Empty if all types are known. */
    public Optional<String> advice() {
        List<Type> unknown = unknown();
        if (unknown.isEmpty()) {
            return Optional.empty();
        }
        String named = unknown.stream()
                .limit(NAMED_MAX)
                .map(type -> type.count + " " + type.first.type())
                .collect(Collectors.joining(", ", "", unknown.size() > NAMED_MAX ? " and others" : ""));
        String guessed = guesses().entrySet().stream()
                .map(guess -> guess.getKey() + ": '" + guess.getValue().pattern() + "'")
                .collect(Collectors.joining(", "));
        String line = "message-type: {" + (guessed.isEmpty() ? "ELECTION: 'PATTERN'" : guessed) + "}";
        return Optional.of("election.messages did not count " + named
                + (guessed.isEmpty() ? ", which is right for registrations and heartbeats" : "")
                + ". If a type belongs to the election, name it ELECTION, OK or"
                + " COORDINATOR in its group of nodes, as in " + line);
    }

    /** The unknown types, rarest first: heartbeats outnumber the messages of elections. */
    private List<Type> unknown() {
        return types.values().stream()
                .filter(type -> type.kind.isEmpty())
                .sorted(Comparator.comparingLong(type -> type.count))
                .toList();
    }

    private Optional<Type> known(String kind) {
        return types.values().stream()
                .filter(type -> type.kind.equals(Optional.of(kind)))
                .findFirst();
    }

    /** The likeliest type for each kind that is missing. An election comes first, OK answers it, and announcements are rare. */
    private Map<String, Type> guesses() {
        List<Type> left = new ArrayList<>(unknown());
        Map<String, Type> guesses = new LinkedHashMap<>();
        if (left.isEmpty()) {
            return guesses;
        }
        Type election = known(ElectionCost.ELECTION).orElseGet(() -> Iterables.find(types.values(), left::contains));
        if (left.remove(election)) {
            guesses.put(ElectionCost.ELECTION, election);
        }
        if (known(ElectionCost.OK).isEmpty()) {
            left.stream()
                    .filter(type -> 2L * type.repliesTo.count(election) > type.count)
                    .findFirst()
                    .ifPresent(type -> guesses.put(ElectionCost.OK, type));
        }
        left.removeAll(guesses.values());
        if (known(ElectionCost.COORDINATOR).isEmpty() && !left.isEmpty()) {
            guesses.put(ElectionCost.COORDINATOR, left.get(0));
        }
        return guesses;
    }
}
