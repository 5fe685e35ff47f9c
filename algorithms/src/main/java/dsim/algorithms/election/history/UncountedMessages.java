package dsim.algorithms.election.history;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithms.election.history.SentType.Direction;
import dsim.check.Basis;
import dsim.check.Doubt;
import dsim.document.WordList;
import dsim.trace.MessageTypes;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the messages whose names do not tell [ElectionVerbs] their part in an election. Bully's answer to an ELECTION
/// counts under any name, and a [poll][LeaderPolls] never counts. For the other unknown types, this class says whether
/// they leave the cost in doubt, and suggests how to count them.
public final class UncountedMessages implements TraceSink {

    /// The evidence behind the cost of an election.
    public enum Evidence implements Basis {
        /// Which types of messages belong to an election.
        TYPES;

        @Override
        public boolean onlyAdds() {
            return true;
        }
    }

    /// A message of an unknown type. Only the whole run shows whether it [counts][#answers].
    ///
    /// @param isReply whether an ELECTION is the only request that it can reply to
    public record Unknown(String type, boolean isReply) {}

    /// The type that dsim gives to the rest of a message that it has split.
    public static final String CONTINUED = "Continued";

    private static final ImmutableSet<TraceEvent.Kind> KINDS = Sets.immutableEnumSet(
            TraceEvent.Kind.SEND,
            TraceEvent.Kind.DELIVER,
            TraceEvent.Kind.DROP,
            TraceEvent.Kind.START,
            TraceEvent.Kind.CRASH);
    private static final int NAMED_MAX = 16;

    private final Map<String, SentType> types = new LinkedHashMap<>();
    private final SentType poll = new SentType("", Optional.of("POLL"));
    private final Map<Direction, SentType> unanswered = new HashMap<>();

    /// The ELECTIONs that were not lost.
    private final Multiset<Direction> elections = HashMultiset.create();

    /// The name of the latest poll in each direction, unless an announcement has followed it.
    private final Map<Direction, String> latestPolls = new HashMap<>();

    /// The nodes that have sent or received an ELECTION or an announcement. Other nodes are servers, such as a
    /// registry.
    private final Set<Address> electors = new HashSet<>();

    /// The types that actors send beside the programs. They may take the steps that no program takes.
    private final Set<String> typesOfActors = new HashSet<>();

    private final ElectionRoutes routes = new ElectionRoutes();
    private final CalmTraffic calm = new CalmTraffic();
    private final PollReplies replies = new PollReplies();
    private final Predicate<Object> isFollowed;
    private final LeaderPolls polls;
    private final BooleanSupplier hasLeader;
    private Optional<Unknown> latest = Optional.empty();
    private boolean isPoll;

    /// Follows the messages of programs whose leaders are unknown.
    public UncountedMessages() {
        this(Payload.class::isInstance, (_, _) -> false);
    }

    /// Follows the messages that meet a condition.
    ///
    /// @param follows whether the first node has said that the second node is its leader
    public UncountedMessages(Predicate<Object> isFollowed, BiPredicate<Address, Address> follows) {
        this(isFollowed, follows, () -> false);
    }

    /// Also knows whether a node has named a leader, so that there has been an election, whatever its types are called.
    public UncountedMessages(
            Predicate<Object> isFollowed, BiPredicate<Address, Address> follows, BooleanSupplier hasLeader) {
        this.hasLeader = hasLeader;
        this.isFollowed = isFollowed;
        this.polls = new LeaderPolls(follows);
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return KINDS;
    }

    @Override
    public void on(TraceEvent event) {
        latest = Optional.empty();
        isPoll = false;
        switch (event.kind()) {
            case START -> {
                routes.onCrashOrStart();
                calm.onStart(event.timeNanos());
                replies.onStart(event.node());
            }
            case CRASH -> {
                routes.onCrashOrStart();
                calm.onCrash(event.timeNanos());
            }
            case SEND -> {
                if (isFollowed.test(event.subject())) {
                    onSend(event, MessageTypes.nameOf(event.subject()));
                } else if (!types.isEmpty()) {
                    typesOfActors.add(MessageTypes.nameOf(event.subject()));
                }
            }
            case DELIVER -> onArrival(event);
            case DROP -> {
                SentType type = typeOf(event);
                if (type != null && type.isUnknown() && answersAtOnce(type)) {
                    routes.onLostAnswer();
                }
                onLostWithConnection(event);
            }
            default -> {}
        }
    }

    /// Of several messages that have waited for a node, the next reply belongs to the one that was delivered last.
    private void onArrival(TraceEvent arrival) {
        SentType type = typeOf(arrival);
        if (type != null) {
            Direction direction = new Direction(arrival.peer(), arrival.node());
            if (type.name().equals(latestPolls.get(direction))) {
                replies.onArrival(direction, arrival.timeNanos());
            } else if (type.is(ElectionCost.ELECTION)) {
                unanswered.put(direction, type);
                replies.onDispute(arrival.node());
            } else if (type.is(ElectionCost.COORDINATOR)) {
                replies.onDispute(arrival.node());
            }
        }
    }

    /// A lost message gets no answer.
    @Override
    public void onLostWithConnection(TraceEvent drop) {
        SentType type = typeOf(drop);
        if (type != null) {
            Direction direction = new Direction(drop.node(), drop.peer());
            type.onLost();
            unanswered.remove(direction, type);
            if (type.is(ElectionCost.ELECTION)) {
                elections.remove(direction);
            }
        }
    }

    private @Nullable SentType typeOf(TraceEvent event) {
        return isFollowed.test(event.subject()) ? types.get(MessageTypes.nameOf(event.subject())) : null;
    }

    private void onSend(TraceEvent send, String name) {
        if (name.equals(CONTINUED)) {
            return;
        }
        SentType type = types.computeIfAbsent(name, _ -> new SentType(name, ElectionVerbs.kindOfType(name)));

        Direction direction = new Direction(send.node(), send.peer());
        SentType request = unanswered.remove(direction.reversed());
        if (type.is(ElectionCost.COORDINATOR) && replies.isReply(direction, send.timeNanos())) {
            isPoll = true; // the leader's reply announces nothing either
            return;
        }
        isPoll = type.is(ElectionCost.COORDINATOR) && polls.isPoll(send.node(), send.peer(), name);
        unanswered.put(direction, isPoll ? poll : type);
        if (isPoll) {
            latestPolls.put(direction, name);
            return;
        }
        if (type.isUnknown() || (type.is(ElectionCost.OK) && poll.equals(request))) {
            replies.onOtherReply(direction);
        }
        boolean isReply = type.onSend(direction, request, elections.count(direction.reversed()));
        if (type.isUnknown()) {
            latest = Optional.of(new Unknown(name, isReply));

            calm.onUnknown(name, send.timeNanos(), request != null && request.is(ElectionCost.COORDINATOR));
            if (request != null && request.is(ElectionCost.ELECTION)) {
                routes.onAnswer(send.node().host(), send.peer().host());
            }
        } else if (!type.is(ElectionCost.OK)) {
            electors.add(send.node());
            electors.add(send.peer());
            if (type.is(ElectionCost.ELECTION)) {
                elections.add(direction);
                replies.onDispute(send.node());

                routes.onElection(send.node().host(), send.peer().host());
            } else {
                latestPolls.remove(direction);
                replies.onAnnouncement(send.node(), send.timeNanos());

                routes.onAnnouncement();
                calm.onAnnouncement(send.timeNanos());
            }
        }
    }

    /// Limits the [#doubt] to the messages from now on. What dsim has learned about the types remains.
    public void forgetEarlierElections() {
        types.values().forEach(type -> type.directions().clear());
        calm.forgetEarlierElections();
        replies.forgetEarlierElections();
    }

    /// The message that the latest event has sent, if its type is unknown.
    public Optional<Unknown> latest() {
        return latest;
    }

    /// Whether the latest event has sent a poll, or its reply, that is named like an announcement.
    boolean isPoll() {
        return isPoll;
    }

    /// Selects the messages that count as OK, by the evidence so far.
    public Predicate<Unknown> answers() {
        List<SentType> counted = countedAnswers();
        return message -> counted.stream()
                .anyMatch(type -> type.name().equals(message.type()) && (message.isReply() || type.isOnlyAnswer()));
    }

    /// Whether the programs have sent a type that starts an election.
    public boolean hasElection() {
        return types.values().stream().anyMatch(type -> type.is(ElectionCost.ELECTION));
    }

    /// Says why an uncounted message may belong to the cost. Empty if the cost is whole, or if nothing suggests an
    /// election.
    public Optional<Doubt> doubt() {
        return doubtAboutUnknownTypes().or(this::doubtAboutReplies);
    }

    private Optional<Doubt> doubtAboutReplies() {
        return replies.isInDoubt()
                ? Optional.of(new Doubt(
                        Doubt.Kind.MISSING,
                        Evidence.TYPES,
                        "dsim cannot tell the announcement of the leader from its reply to a poll",
                        "Give the reply a type of its own, such as INFO."))
                : Optional.empty();
    }

    private Optional<Doubt> doubtAboutUnknownTypes() {
        List<String> missing = missingKinds();
        if (missing.isEmpty()
                || (electors.isEmpty()
                        && !hasLeader.getAsBoolean()
                        && missing.stream().allMatch(kind -> guesses(kind).isEmpty()))) {
            return Optional.empty();
        }
        String reason = switch (missing.getLast()) {
            case ElectionCost.ELECTION -> "dsim has not recognized the message that starts an election";
            case ElectionCost.COORDINATOR -> "dsim has not recognized the announcement of the leader";
            default ->
                "dsim cannot tell whether "
                        + WordList.of(
                                doubtfulAnswers().stream().map(SentType::name).toList())
                        + " is Bully's answer, which counts, or a ring's acknowledgement, which does not";
        };
        return Optional.of(new Doubt(
                Doubt.Kind.MISSING,
                Evidence.TYPES,
                reason,
                "The unknown types are " + named(unknown()) + ". " + howToCount(missing)));
    }

    /// The unknown types that count as OK, because they answer an ELECTION that goes to several peers.
    private List<SentType> countedAnswers() {
        List<SentType> answers = unknownAnswers();
        boolean isBully = routes.goToSeveralPeers()
                || (!routes.formCircle() && answers.stream().anyMatch(this::showsSeveralPeers));
        return isBully ? answers : List.of();
    }

    /// A ring, too, gets replies from several peers if it has to pass over a peer. But each of them replies at once.
    private boolean showsSeveralPeers(SentType answer) {
        return answer.comesFromSeveralPeers() && (answer.hasLateReply() || !routes.mayHavePassedOver());
    }

    /// The unknown types that answer elections in a run that may be Bully, where they count, or a ring, where they do
    /// not.
    private List<SentType> doubtfulAnswers() {
        return routes.formCircle() || !countedAnswers().isEmpty() ? List.of() : unknownAnswers();
    }

    /// The types that answer at once are the likely answers. Only if there are none, a later reply may be the answer.
    private List<SentType> unknownAnswers() {
        List<SentType> answers = mayBeAnswers().filter(this::answersAtOnce).toList();
        if (answers.isEmpty()) {
            answers = mayBeAnswers()
                    .filter(type -> type.answersLater(elections.size()))
                    .toList();
        }
        return answers.stream().allMatch(SentType::isUnknown) ? answers : List.of();
    }

    private Stream<SentType> mayBeAnswers() {
        return types.values().stream()
                .filter(type -> type.is(ElectionCost.OK) || (type.isUnknown() && !suggestsOtherStep(type)));
    }

    private static boolean suggestsOtherStep(SentType type) {
        return type.isNamedLike(ElectionCost.ELECTION) || type.isNamedLike(ElectionCost.COORDINATOR);
    }

    /// If no name suggests the start of an election, any other type may be the start.
    private boolean answersAtOnce(SentType type) {
        boolean isStartUnknown =
                !hasElection() && guesses(ElectionCost.ELECTION).isEmpty();
        return !suggestsOtherStep(type)
                && types.values().stream()
                        .filter(request -> (isStartUnknown && !request.equals(type))
                                || request.is(ElectionCost.ELECTION)
                                || request.isNamedLike(ElectionCost.ELECTION))
                        .anyMatch(type::answersAtOnce);
    }

    /// The steps of an election for which an unknown type may stand, in their order.
    private List<String> missingKinds() {
        boolean lacksStart = !isKnown(ElectionCost.ELECTION)
                && suspects()
                        .anyMatch(
                                type -> type.isNamedLike(ElectionCost.ELECTION) || calm.mayStartElection(type.name()));
        boolean lacksAnswer =
                (hasElection() || lacksStart) && !doubtfulAnswers().isEmpty();
        return Stream.of(ElectionCost.ELECTION, ElectionCost.OK, ElectionCost.COORDINATOR)
                .filter(kind -> switch (kind) {
                    case ElectionCost.ELECTION -> lacksStart;
                    case ElectionCost.OK -> lacksAnswer;
                    default -> lacksAnnouncement();
                })
                .toList();
    }

    /// The winner's announcement also goes to nodes that have asked the winner, so it can look like an answer.
    private boolean lacksAnnouncement() {
        List<SentType> answers = countedAnswers();
        boolean isOnlyAnswer = answers.size() == 1 && answers.getFirst().isOnlyAnswer() && !isKnown(ElectionCost.OK);
        return !isKnown(ElectionCost.COORDINATOR)
                && suspects().anyMatch(type -> !isOnlyAnswer || !answers.contains(type));
    }

    private boolean isKnown(String kind) {
        return types.values().stream().anyMatch(type -> type.is(kind) && type.count() > 0)
                || typesOfActors.stream()
                        .anyMatch(type -> ElectionVerbs.kindOfType(type).equals(Optional.of(kind)));
    }

    /// The unknown types that the electors have sent each other in the counted period.
    private Stream<SentType> suspects() {
        return unknown().stream()
                .filter(type -> type.directions().stream()
                        .anyMatch(each -> electors.isEmpty()
                                || (electors.contains(each.from()) && electors.contains(each.to()))));
    }

    /// The unknown types, rarest first: heartbeats outnumber the messages of elections.
    private List<SentType> unknown() {
        return types.values().stream()
                .filter(SentType::isUnknown)
                .sorted(Comparator.comparingLong(SentType::count))
                .toList();
    }

    /// The unknown types whose names suggest a kind.
    private List<SentType> guesses(String kind) {
        return (kind.equals(ElectionCost.OK) ? unknownAnswers() : unknown())
                .stream().filter(type -> type.isNamedLike(kind)).toList();
    }

    /// Names the uncounted types, with a line for the scenario that would count them. Empty if all types count.
    public Optional<String> advice() {
        List<SentType> answers = countedAnswers();
        List<SentType> uncounted =
                unknown().stream().filter(type -> !answers.contains(type)).toList();
        if (uncounted.isEmpty()) {
            return Optional.empty();
        }
        List<String> missing = missingKinds();
        return Optional.of("election.messages did not count " + named(uncounted)
                + (missing.isEmpty()
                        ? ", which is right for registrations, heartbeats and a ring's acknowledgements"
                        : "")
                + ". " + howToCount(missing));
    }

    private static String named(List<SentType> unknown) {
        return unknown.stream()
                .limit(NAMED_MAX)
                .map(type -> type.count() + " " + type.name())
                .collect(Collectors.joining(", ", "", unknown.size() > NAMED_MAX ? " and others" : ""));
    }

    private String howToCount(List<String> missing) {
        boolean isGuessed = !missing.isEmpty()
                && missing.stream().noneMatch(kind -> guesses(kind).isEmpty());
        String patterns = missing.stream()
                .map(kind -> kind + ": '" + pattern(guesses(kind)) + "'")
                .collect(Collectors.joining(", "));
        String spareKind = isKnown(ElectionCost.OK) ? ElectionCost.ELECTION : ElectionCost.OK;
        return (isGuessed
                        ? "Judging by the names, the group of nodes needs"
                        : "Does one of these types start an election (ELECTION), answer it (OK) or announce the leader (COORDINATOR)?"
                                + " Then write that type in place of TYPE, and add the entries that apply to the group's")
                + " message-type: {" + (missing.isEmpty() ? spareKind + ": '^TYPE$'" : patterns) + "}";
    }

    /// A pattern for whole names, since a mere word may also occur in the content of a heartbeat.
    private static String pattern(List<SentType> guesses) {
        return guesses.isEmpty()
                ? "^TYPE$"
                : guesses.stream().map(type -> "^" + type.name() + "$").collect(Collectors.joining("|"));
    }
}
