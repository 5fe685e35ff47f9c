package dsim.algorithms.chord.protocol;

import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.HostContext;
import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/// The requests of a node that wait for an answer.
final class Calls {

    /// The members of this node.
    interface OwnMembers {

        /// Carries out a request between members of the same node, which needs no network.
        void perform(Envelope request, Consumer<Body> onAnswer, Runnable onSilence);
    }

    /// The receiver of entries answers when others have copies, of which some may be dead.
    private static final int COPIES_PATIENCE = 4;

    private record Call(Address to, Consumer<Body> onAnswer, Runnable onSilence) {}

    private final HostContext<ChordMessage, Timer> context;
    private final Duration answerWithin;
    private final boolean isConnectionPerCall;
    private final OwnMembers ownMembers;
    private final Map<Long, Call> waiting = new HashMap<>();

    /// The request that each node is carrying out, and those that wait for its end.
    private final Map<Address, Queue<Envelope>> queues = new HashMap<>();

    private long latest;

    /// With `isConnectionPerCall`, each request gets a connection of its own.
    Calls(
            Context<ChordMessage, Timer> context,
            Duration answerWithin,
            boolean isConnectionPerCall,
            OwnMembers ownMembers) {
        this.context = HostContext.of(context);
        this.latest = this.context.processBase() + context.requestBase();
        this.answerWithin = answerWithin;
        this.isConnectionPerCall = isConnectionPerCall;
        this.ownMembers = ownMembers;
    }

    /// The requests of a client, which has no members.
    static Calls ofClient(Context<ChordMessage, Timer> context, Duration answerWithin, boolean isConnectionPerCall) {
        return new Calls(context, answerWithin, isConnectionPerCall, (_, _, onSilence) -> onSilence.run());
    }

    /// Sends a request.
    ///
    /// @param onAnswer is called with the answer
    /// @param onSilence is called if there is none in time, or the connection ends
    void ask(Peer from, Peer to, Body question, Consumer<Body> onAnswer, Runnable onSilence) {
        if (to.address().equals(context.self())) {
            ownMembers.perform(new Envelope(to.id(), from, 0, question), onAnswer, onSilence);
            return;
        }
        long number = ++latest;
        waiting.put(number, new Call(to.address(), onAnswer, onSilence));
        Envelope request = new Envelope(to.id(), from, number, question);
        if (isConnectionPerCall) {
            Queue<Envelope> queue = queues.computeIfAbsent(to.address(), _ -> new ArrayDeque<>());
            queue.add(request);
            if (queue.size() > 1) {
                return;
            }
        }
        send(to.address(), request);
    }

    private void send(Address to, Envelope request) {
        boolean isPassedOn = request.body() instanceof Body.Store || request.body() instanceof Removal;
        context.setTimer(
                new Timer.Silence(request.call()),
                isPassedOn ? answerWithin.multipliedBy(COPIES_PATIENCE) : answerWithin);
        context.send(to, request);
    }

    /// Waits for an answer to a request that is sent otherwise, and returns its number.
    long await(Address to, Duration patience, Consumer<Body> onAnswer, Runnable onSilence) {
        long number = ++latest;
        waiting.put(number, new Call(to, onAnswer, onSilence));
        context.setTimer(new Timer.Silence(number), patience);
        return number;
    }

    /// Runs a task after the time for which a request waits, unless [#clear] comes first.
    void afterTimeout(Runnable task) {
        await(context.self(), answerWithin, _ -> {}, task);
    }

    void answer(Address to, Peer from, Envelope request, Body answer) {
        Envelope envelope = new Envelope(request.from().id(), from, -request.call(), answer);
        if (to.equals(context.self())) {
            onAnswer(envelope);
            return;
        }
        context.send(to, envelope);
        if (isConnectionPerCall) {
            context.close(to);
        }
    }

    /// Sends a message that needs no answer.
    void send(Peer from, Peer to, Body message) {
        Envelope envelope = new Envelope(to.id(), from, 0, message);
        if (to.address().equals(context.self())) {
            ownMembers.perform(envelope, _ -> {}, () -> {});
            return;
        }
        context.send(to.address(), envelope);
    }

    /// Takes an answer to the request that it belongs to; a late one is ignored.
    void onAnswer(Envelope answer) {
        end(-answer.call()).ifPresent(call -> call.onAnswer().accept(answer.body()));
    }

    void onSilence(long number) {
        end(number).ifPresent(call -> call.onSilence().run());
    }

    private Optional<Call> end(long number) {
        Optional<Call> ended = Optional.ofNullable(waiting.remove(number));
        ended.ifPresent(call -> {
            context.cancelTimer(new Timer.Silence(number));
            if (isConnectionPerCall) {
                next(call.to());
            }
        });
        return ended;
    }

    private void next(Address peer) {
        context.close(peer);
        Queue<Envelope> queue = queues.getOrDefault(peer, new ArrayDeque<>());
        queue.poll();
        if (queue.isEmpty()) {
            queues.remove(peer);
        } else {
            send(peer, queue.element());
        }
    }

    /// The peer at an address has disconnected: requests to it remain unanswered.
    void onDisconnect(Address peer) {
        List<Long> lost = isConnectionPerCall
                ? queues.getOrDefault(peer, new ArrayDeque<>()).stream()
                        .limit(1)
                        .map(Envelope::call)
                        .toList()
                : waiting.entrySet().stream()
                        .filter(entry -> entry.getValue().to().equals(peer))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
        lost.forEach(this::onSilence);
    }

    void clear() {
        waiting.keySet().stream().sorted().toList().forEach(number -> context.cancelTimer(new Timer.Silence(number)));
        waiting.clear();
        queues.clear();
    }
}
