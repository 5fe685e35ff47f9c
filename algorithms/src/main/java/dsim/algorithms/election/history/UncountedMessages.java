package dsim.algorithms.election.history;

import com.google.common.base.Ascii;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.trace.MessageTypes;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Finds the types of messages whose names [ElectionVerbs] does not know. Bully's answer to an ELECTION counts under
/// any name. For the other types, this class says whether they leave the cost in doubt, and suggests how to count them.
public final class UncountedMessages implements TraceSink {

    /// The type that dsim gives to the rest of a message that it has split.
    public static final String CONTINUED = "Continued";

    private static final ImmutableSet<TraceEvent.Kind> KINDS = Sets.immutableEnumSet(
            TraceEvent.Kind.SEND, TraceEvent.Kind.DROP, TraceEvent.Kind.START, TraceEvent.Kind.CRASH);
    private static final int NAMED_MAX = 16;

    /// The names that suggest each kind. A whole name must match, because `WHO_IS_LEADER` announces nothing.
    private static final ImmutableMap<String, String> LIKELY_NAMES = ImmutableMap.of(
            ElectionCost.ELECTION,
            "(START|BEGIN|CALL|INIT|INITIATE|NEW)?(LEADER|RING|BULLY|LCR)?ELECT(ION)?(REQUEST|START|TOKEN)?",
            ElectionCost.OK,
            "(ELECTION)?(OK|ANSWER|REPLY|RESPONSE|ALIVE)(ELECTION)?",
            ElectionCost.COORDINATOR,
            "(NEW|UPDATE|SET|IAM|IAMTHE|ANNOUNCE)?(LEADER|COORD|COORDINATOR)(ELECTED|ANNOUNCE|ANNOUNCEMENT|UPDATE)?"
                    + "|ELECTION(RESULT|WON)|WINNER|IWON|VICTORY|ELECTED|ANNOUNCEMENT");

    private static final class Type {
        private final String name;
        private final Optional<String> kind;

        /// For each message, the type that its receiver had last sent to its sender.
        private final Multiset<Type> repliesTo = HashMultiset.create();

        private long count;

        Type(String name) {
            this.name = name;
            this.kind = ElectionVerbs.kindOfType(name);
        }

        boolean is(String wanted) {
            return kind.isPresent() && kind.get().equals(wanted);
        }

        boolean isNamedLike(String wanted) {
            return Ascii.toUpperCase(name)
                    .replaceAll("_|MESSAGE|MSG|^(HANDLE|SEND|RECEIVE)", "")
                    .matches(LIKELY_NAMES.getOrDefault(wanted, ""));
        }

        /// Whether this type mostly replies to another type. An ALIVE may also answer probes, so it only has to reply
        /// to most requests.
        boolean answers(Type request) {
            return 2L * repliesTo.count(request)
                    > (isNamedLike(ElectionCost.OK) ? Math.min(count, request.count) : count);
        }
    }

    private record Direction(Address from, Address to) {}

    private final Map<String, Type> types = new LinkedHashMap<>();
    private final Map<Direction, Type> unanswered = new HashMap<>();
    private final ElectionRoutes routes = new ElectionRoutes();
    private final Predicate<Object> isFollowed;
    private boolean isUnknownReply;

    /// Follows the messages of programs.
    public UncountedMessages() {
        this(Payload.class::isInstance);
    }

    /// Follows the messages that meet a condition.
    public UncountedMessages(Predicate<Object> isFollowed) {
        this.isFollowed = isFollowed;
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return KINDS;
    }

    @Override
    public void on(TraceEvent event) {
        isUnknownReply = false;
        if (event.kind() == TraceEvent.Kind.START || event.kind() == TraceEvent.Kind.CRASH) {
            routes.onChange();
        } else if (event.kind() == TraceEvent.Kind.SEND && isFollowed.test(event.subject())) {
            onSend(event, MessageTypes.nameOf(event.subject()));
        } else if (event.kind() == TraceEvent.Kind.DROP && isFollowed.test(event.subject())) {
            Type type = types.get(MessageTypes.nameOf(event.subject()));
            if (type != null && type.kind.isEmpty() && answersElections(type)) {
                routes.onLostAnswer();
            }
        }
    }

    private void onSend(TraceEvent send, String name) {
        if (name.equals(CONTINUED)) {
            return;
        }
        Type type = types.computeIfAbsent(name, Type::new);
        type.count++;
        Type request = unanswered.remove(new Direction(send.peer(), send.node()));
        unanswered.put(new Direction(send.node(), send.peer()), type);
        if (request != null) {
            type.repliesTo.add(request);
            isUnknownReply = type.kind.isEmpty() && request.is(ElectionCost.ELECTION);
        }
        if (isUnknownReply) {
            routes.onAnswer(send.node().host(), send.peer().host());
        } else if (type.is(ElectionCost.ELECTION)) {
            routes.onElection(send.node().host(), send.peer().host());
        } else if (type.is(ElectionCost.COORDINATOR)) {
            routes.onChange();
        }
    }

    /// Whether the latest event has sent an unknown type in reply to an ELECTION. That message counts if its type turns
    /// out to be among the [#countedAnswers].
    public boolean isUnknownReply() {
        return isUnknownReply;
    }

    /// Whether the programs have sent a type that starts an election.
    public boolean hasElection() {
        return known(ElectionCost.ELECTION).isPresent();
    }

    /// Whether the programs have sent an unknown type, but no known type for one of the steps of an election.
    public boolean seemsIncomplete() {
        return !missingKinds().isEmpty();
    }

    /// Whether no type starts an election, although an unknown type may do so.
    public boolean lacksStart() {
        return missingKinds().contains(ElectionCost.ELECTION);
    }

    /// Whether an unknown type probably belongs to the cost: its name suggests a missing step, or it is a doubtful
    /// answer.
    boolean isCostInDoubt() {
        return missingKinds().stream()
                .anyMatch(kind -> kind.equals(ElectionCost.OK)
                        ? hasElection()
                        : !guesses(kind).isEmpty());
    }

    /// The unknown types that count as OK, because they answer an ELECTION that goes to several peers.
    public List<String> countedAnswers() {
        return routes.goToSeveralPeers() ? answers() : List.of();
    }

    /// The unknown types that answer elections in a run that may be Bully, where they count, or a ring, where they do
    /// not.
    public List<String> doubtfulAnswers() {
        return routes.goToSeveralPeers() || routes.formCircle() ? List.of() : answers();
    }

    private List<String> answers() {
        if (types.values().stream().anyMatch(type -> type.is(ElectionCost.OK) && answersElections(type))) {
            return List.of();
        }
        return candidates(ElectionCost.OK).stream().map(type -> type.name).toList();
    }

    /// Names the unknown types, with a line for the scenario that would count them. Empty if all types are known.
    public Optional<String> advice() {
        List<Type> unknown = uncounted();
        if (unknown.isEmpty()) {
            return Optional.empty();
        }
        String named = unknown.stream()
                .limit(NAMED_MAX)
                .map(type -> type.count + " " + type.name)
                .collect(Collectors.joining(", ", "", unknown.size() > NAMED_MAX ? " and others" : ""));
        List<String> missing = missingKinds();
        boolean isGuessed = !missing.isEmpty()
                && missing.stream().noneMatch(kind -> guesses(kind).isEmpty());
        String patterns = missing.stream()
                .map(kind -> kind + ": '" + pattern(guesses(kind)) + "'")
                .collect(Collectors.joining(", "));
        String spareKind = known(ElectionCost.OK).isEmpty() ? ElectionCost.OK : ElectionCost.ELECTION;
        return Optional.of("election.messages did not count " + named
                + (missing.isEmpty()
                        ? ", which is right for registrations, heartbeats and a ring's acknowledgements"
                        : "")
                + (isGuessed
                        ? ". Judging by the names, the group of nodes needs"
                        : ". Does one of these types start an election (ELECTION), answer it (OK) or announce the leader (COORDINATOR)?"
                                + " Then write that type in place of TYPE, and add the entries that apply to the group's")
                + " message-type: {" + (missing.isEmpty() ? spareKind + ": '^TYPE$'" : patterns) + "}");
    }

    /// A pattern for whole names, since a mere word may also occur in the content of a heartbeat.
    private static String pattern(List<Type> guesses) {
        return guesses.isEmpty()
                ? "^TYPE$"
                : guesses.stream().map(type -> "^" + type.name + "$").collect(Collectors.joining("|"));
    }

    /// The unknown types, rarest first: heartbeats outnumber the messages of elections.
    private List<Type> unknown() {
        return types.values().stream()
                .filter(type -> type.kind.isEmpty())
                .sorted(Comparator.comparingLong(type -> type.count))
                .toList();
    }

    private List<Type> uncounted() {
        List<String> answers = countedAnswers();
        return unknown().stream().filter(type -> !answers.contains(type.name)).toList();
    }

    private Optional<Type> known(String kind) {
        return types.values().stream().filter(type -> type.is(kind)).findFirst();
    }

    /// The kinds for which an uncounted type may stand.
    private List<String> missingKinds() {
        return LIKELY_NAMES.keySet().stream()
                .filter(kind -> kind.equals(ElectionCost.OK)
                        ? !doubtfulAnswers().isEmpty()
                        : known(kind).isEmpty() && !uncounted().isEmpty())
                .toList();
    }

    private List<Type> candidates(String kind) {
        return unknown().stream()
                .filter(type -> !kind.equals(ElectionCost.OK) || answersElections(type))
                .toList();
    }

    /// If no name suggests the start of an election, any other type may be the start.
    private boolean answersElections(Type type) {
        boolean isStartUnknown =
                !hasElection() && guesses(ElectionCost.ELECTION).isEmpty();
        return !type.isNamedLike(ElectionCost.ELECTION)
                && !type.isNamedLike(ElectionCost.COORDINATOR)
                && types.values().stream()
                        .filter(request -> (isStartUnknown && !request.equals(type))
                                || ElectionVerbs.startsElection(request.name)
                                || request.isNamedLike(ElectionCost.ELECTION))
                        .anyMatch(type::answers);
    }

    private List<Type> guesses(String kind) {
        return candidates(kind).stream().filter(type -> type.isNamedLike(kind)).toList();
    }
}
