package dsim.algorithms.election.report;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.advice.NamingNarrator;
import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.algorithms.election.protocol.ElectionObservation.Withdrew;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.fault.FaultKind;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Describes an election in the words of the textbooks: who crashes and returns, who misses the coordinator, who sends
/// what to whom, and who becomes the coordinator. Observes a run from its start.
public final class ElectionNarration implements Function<TraceEvent, Optional<String>>, NamingNarrator {

    private static final int ELSEWHERE_MAX = 10_000;

    private final ImmutableMap<Class<?>, String> words;
    private final Function<Object, String> content;
    private final Map<Address, ProcessId> ids = new LinkedHashMap<>();
    private final Map<String, ProcessId> elsewhere = new HashMap<>();

    /// The ids of nodes that need not have joined here, because another process may run them.
    private final Map<Address, ProcessId> listed = new LinkedHashMap<>();

    private boolean someoneElected;
    private Optional<Object> answerTimeout = Optional.empty();

    /// A narration of a protocol.
    ///
    /// @param words the messages that are narrated, each with its name
    public ElectionNarration(ImmutableMap<Class<?>, String> words) {
        this(words, _ -> "");
    }

    /// A narration of a protocol whose messages have a content to show.
    ///
    /// @param words the messages that are narrated, each with its name
    /// @param content what follows the name, with a leading space
    public ElectionNarration(ImmutableMap<Class<?>, String> words, Function<Object, String> content) {
        this.words = words;
        this.content = content;
    }

    /// Also tells when the timer fires with which a node of Bully waits for an OK.
    public ElectionNarration withAnswerTimeout(Object timer) {
        answerTimeout = Optional.of(timer);
        return this;
    }

    @Override
    public Optional<String> apply(TraceEvent event) {
        String process = name(event.node());
        return switch (event.kind()) {
            case SEND ->
                word(event.subject())
                        .map(word -> process + (word.equals(ElectionCost.OK) ? " answers " : " sends ") + word + " to "
                                + name(event.peer()));
            case DROP ->
                word(event.subject())
                        .map(word -> word + " from " + process + " to " + name(event.peer()) + " is lost: "
                                + event.reason());
            case CRASH ->
                Optional.of(process + " "
                        + (event.subject() instanceof FaultKind cause ? cause : FaultKind.CRASH).presentTense());
            case TIMER ->
                answerTimeout.filter(event.subject()::equals).map(_ -> process + " times out: no OK has arrived");
            case PAUSE -> Optional.of(process + " is paused");
            case RESUME -> Optional.of(process + " resumes");
            case OBSERVATION ->
                event.subject() instanceof ElectionObservation observation
                        ? sentence(process, event.node(), observation)
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    private Optional<String> word(Object message) {
        return Optional.ofNullable(words.get(message.getClass())).map(name -> name + content.apply(message));
    }

    @Override
    public void learnIdentities(Map<Address, Object> identities) {
        identities.forEach((node, identity) -> {
            if (identity instanceof ProcessId id) {
                listed.put(node, id);
            }
        });
    }

    /// Notes where members listen, so that members of other programs are always named by their ids.
    public void learn(Map<ProcessId, Address> members) {
        members.forEach((id, listener) -> {
            if (listed.size() + elsewhere.size() >= ELSEWHERE_MAX) {
                return;
            } else if (listener.equals(Address.of(listener.name(), 1))) {
                listed.put(listener, id);
            } else if (!listener.name().equals(listener.host())) {
                elsewhere.put(listener.name(), id);
            }
        });
    }

    private String name(Address node) {
        ProcessId id = elsewhere.get(node.name());
        return id == null ? node.name() : id.toString();
    }

    /// The name of the node with an id; the id itself for a member of another program.
    public String name(ProcessId id) {
        return Stream.concat(ids.entrySet().stream(), listed.entrySet().stream())
                .filter(member -> member.getValue().equals(id))
                .map(member -> name(member.getKey()))
                .findFirst()
                .orElse(id.toString());
    }

    private Optional<String> sentence(String process, Address node, ElectionObservation observation) {
        return switch (observation) {
            case Joined joined -> {
                boolean isBack = ids.put(node, joined.self()) != null;
                yield isBack ? Optional.of(process + " is back") : Optional.empty();
            }
            case LeaderLost lost ->
                Optional.of(process + " notices that coordinator " + name(lost.leader()) + " does not answer");
            case ElectionStarted _ -> {
                someoneElected = true;
                yield Optional.of(process + " starts an election");
            }
            case ElectionRestarted _ ->
                Optional.of(process + " has heard of no coordinator in time and restarts the election");
            case BecameLeader _ ->
                Optional.of(process + (someoneElected ? " is the new coordinator" : " is the coordinator"));
            case Withdrew _ -> Optional.of(process + " leaves the group for a while");
            case AcceptedLeader _ -> Optional.empty();
        };
    }
}
