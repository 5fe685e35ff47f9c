package dsim.scenarios.cli.live;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.Storage;
import dsim.algorithm.advice.MaybeForeign;
import dsim.live.control.Conversation;
import dsim.live.control.Conversation.Stage;
import dsim.live.control.HostControl;
import dsim.network.DropReason;
import dsim.scenarios.live.judge.UnreadMessages;
import dsim.scenarios.live.plan.ThisMachine;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Tells the user of any live command that another program has sent nothing, or something that dsim does not
/// understand. It suspects another protocol only of a program that has never been understood.
final class Misunderstandings implements TraceSink {

    private static final int WELL_KNOWN_PORTS = 1024;
    private static final int REPORTS_MAX = 1000;
    private static final int UNDERSTOOD_MAX = 10_000;
    private static final long LOOK_EVERY_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long INCOMPLETE_AFTER_NANOS = Duration.ofSeconds(3).toNanos();
    private static final long SILENT_AFTER_NANOS = Duration.ofSeconds(10).toNanos();

    private final HostControl<?> host;
    private final ImmutableMap<String, Address> nodes;
    private final Alternatives alternatives;
    private final Consumer<String> output;
    private final NetworkAdvice network = new NetworkAdvice();
    private final FirstRequests requests;

    /// The subjects of the earlier reports. A program that calls again has another port, but needs no second report.
    private final Set<List<Object>> reported = new HashSet<>();

    private Optional<Conversation> unreadable = Optional.empty();
    private UnreadMessages unread = UnreadMessages.NONE;
    private long roundNanos;
    private boolean hasSent;

    /// The programs that have sent a valid message, as events name them. The most recent one is last.
    private final Set<String> understood = new LinkedHashSet<>();

    /// Follows a run.
    ///
    /// @param nodes the addresses of the run's own nodes by their names
    /// @param output gets the reports while the run lasts
    Misunderstandings(
            HostControl<?> host,
            ImmutableMap<String, Address> nodes,
            Alternatives alternatives,
            Consumer<String> output) {
        this.host = host;
        this.nodes = nodes;
        this.alternatives = alternatives;
        this.output = output;
        this.requests = new FirstRequests(nodes);
    }

    @Override
    public void on(TraceEvent event) {
        network.on(event);
        requests.on(event);
        hasSent |= event.kind() == TraceEvent.Kind.SEND;
        if (event.kind() == TraceEvent.Kind.DELIVER
                && !event.peer().equals(Storage.ADDRESS)
                && !nodes.containsKey(event.peer().host())) {
            Optional<ByteString> foreign =
                    event.subject() instanceof MaybeForeign message ? message.foreignBytes() : Optional.empty();
            foreign.ifPresentOrElse(
                    bytes -> onForeign(event.peer(), bytes, event.timeNanos()),
                    () -> onUnderstood(event.peer().host()));
        } else if (isUnreadable(event)) {
            conversationWith(event.node()).ifPresent(this::onUnreadable);
        }
    }

    /// The conversation with another program, which is given as events name it.
    private Optional<Conversation> conversationWith(Address traced) {
        return host.conversations().stream()
                .filter(each -> each.peer().port() == traced.port()
                        && each.peer().toString().equals(traced.host()))
                .findFirst();
    }

    private void onUnderstood(String peer) {
        understood.remove(peer);
        understood.add(peer);
        if (understood.size() > UNDERSTOOD_MAX) {
            understood.remove(understood.iterator().next());
        }
    }

    private boolean isUnderstood(Conversation conversation) {
        return understood.contains(conversation.peer().toString());
    }

    private void onForeign(Address peer, ByteString bytes, long nanos) {
        Conversation known = conversationWith(peer)
                .orElseGet(() -> new Conversation(Address.parse(peer.host()), Stage.HEARD, bytes, nanos, false));
        onUnreadable(bytes.size() > 0 ? known.withBytes(bytes, nanos).heard() : known);
    }

    private static boolean isUnreadable(TraceEvent event) {
        return event.kind() == TraceEvent.Kind.DROP
                && (event.reason().equals(DropReason.MALFORMED.toString())
                        || event.reason().equals(DropReason.OVERSIZE.toString()));
    }

    private void onUnreadable(Conversation conversation) {
        unreadable = unreadable.or(() -> Optional.of(conversation));
        if (conversation.bytes().size() > 0) {
            unread = adding(unread, conversation);
        }
        report(conversation, !isUnderstood(conversation));
    }

    private UnreadMessages adding(UnreadMessages known, Conversation conversation) {
        return known.with(
                ForeignText.of(conversation),
                isUnderstood(conversation) ? Optional.empty() : Optional.of(cause(conversation)));
    }

    /// The messages that were refused, and those that have stayed incomplete.
    UnreadMessages unread() {
        UnreadMessages all = unread;
        for (Conversation each : host.conversations()) {
            if (isUnfinished(each)) {
                all = adding(all, each.refused(each.bytes(), "no complete message"));
            }
        }
        return all;
    }

    /// A program that was understood may well be cut off within a message, or send a line end after it.
    private boolean isUnfinished(Conversation conversation) {
        return conversation.isIncomplete()
                && !new String(conversation.bytes().toByteArray(), StandardCharsets.ISO_8859_1).isBlank()
                && (conversation.isClosed() ? conversation.stage() != Stage.HEARD : isOverdue(conversation));
    }

    /// Looks once a second for programs whose first message is overdue.
    ///
    /// @param round how long a connected program may be silent because it waits for a round
    void watch(BooleanSupplier lacksResult, Duration round) {
        roundNanos = round.toNanos();
        lookAt(LOOK_EVERY_NANOS, lacksResult);
    }

    private void lookAt(long nanos, BooleanSupplier lacksResult) {
        host.at(nanos, () -> {
            boolean isStuck = understood.isEmpty() && lacksResult.getAsBoolean();
            unheard()
                    .filter(each -> isOverdue(each) && !mayAwaitRound(each))
                    .filter(each -> each.bytes().size() > 0 || owesMessage(each, isStuck))
                    .forEach(each -> report(each, hasLikelyCause(each)));
            lookAt(host.nanos() + LOOK_EVERY_NANOS, lacksResult);
        });
    }

    /// A caller always owes a message, and so does a program that has got a request. Other messages need no answer, so
    /// their receiver owes a message only while the command has got nowhere.
    private boolean owesMessage(Conversation conversation, boolean isStuck) {
        return conversation.stage() == Stage.CALLED
                ? !conversation.isClosed()
                : isStuck || requests.in(conversation).isPresent();
    }

    /// A silent program may just be slow, or wait for its user to type. But in another dialect, it may expect dsim to
    /// speak first.
    private boolean hasLikelyCause(Conversation conversation) {
        return conversation.bytes().size() > 0
                || conversation.stage() == Stage.CONNECTING
                || (conversation.stage() == Stage.CALLED
                        && helpfulDialects(conversation).isPresent());
    }

    private boolean mayAwaitRound(Conversation conversation) {
        return conversation.stage() != Stage.CONNECTING
                && conversation.bytes().size() == 0
                && host.nanos() - conversation.atNanos() < roundNanos;
    }

    private boolean isOverdue(Conversation conversation) {
        return host.nanos() - conversation.atNanos()
                > (conversation.bytes().size() > 0 ? INCOMPLETE_AFTER_NANOS : SILENT_AFTER_NANOS);
    }

    /// The other programs that have accepted a connection or sent something.
    ImmutableSet<Address> present() {
        return host.conversations().stream()
                .filter(each -> each.stage() != Stage.CONNECTING && !nodes.containsValue(each.peer()))
                .map(Conversation::peer)
                .collect(ImmutableSet.toImmutableSet());
    }

    private Stream<Conversation> unheard() {
        return host.conversations().stream()
                .filter(each -> each.stage() != Stage.HEARD && !nodes.containsValue(each.peer()));
    }

    /// Of many silent machines with the same port, such as the addresses of a DNS seed, only the first is reported.
    private void report(Conversation conversation, boolean withCause) {
        List<Object> topic = conversation.bytes().size() == 0 && !conversation.isCaller()
                ? List.of(conversation.peer().port(), conversation.stage())
                : List.of(
                        conversation.peer().host(), ForeignText.of(conversation).content());
        if (reported.size() < REPORTS_MAX && reported.add(topic)) {
            output.accept(sentences(conversation, withCause));
        }
    }

    /// The likely cause of the failure of a run.
    ///
    /// @param hasGivenUp whether the command has ended by itself; otherwise, a silent program may not have had enough
    ///     time
    Optional<String> causeOfFailure(boolean hasGivenUp) {
        return NetworkAdvice.onFirewall(host.contacts())
                .or(() -> causeInConversations(hasGivenUp))
                .or(() -> understood.isEmpty() ? causeOfSilence() : Optional.empty())
                .or(() -> wereDatagramsUnanswered()
                        ? network.firstReceiver().flatMap(this::adviceOnUnanswered)
                        : Optional.empty());
    }

    private Optional<String> causeOfSilence() {
        Optional<String> ofNetwork = network.of(host.contacts());
        if (ofNetwork.isEmpty() && alternatives.couldUseTcp()) {
            return Optional.of("This command uses UDP. If the server uses TCP, add --transport tcp");
        }
        return ofNetwork;
    }

    /// A server at a well-known port speaks the protocol of that port, so another dialect would not help.
    private Optional<String> adviceOnUnanswered(Address server) {
        String port = "UDP port " + server.port();
        boolean isWellKnown = server.port() < WELL_KNOWN_PORTS;
        if (alternatives.dialects().isPresent() && !isWellKnown) {
            return Optional.of("If the server is running, and no firewall drops " + port + ", try another "
                    + alternatives.dialects().get());
        } else if (ThisMachine.has(server) && !isWellKnown) {
            return Optional.empty();
        }
        return Optional.of("The request was sent. If the server is running, a firewall probably blocks " + port
                + ", so try another network");
    }

    private Optional<String> causeInConversations(boolean hasGivenUp) {
        return unreadable
                .filter(each -> each.stage() != Stage.CALLED && !isUnderstood(each))
                .or(() -> unheard()
                        .filter(each -> each.stage() != Stage.CALLED)
                        .max(Comparator.comparingInt(each -> each.bytes().size())))
                .map(each -> !hasGivenUp && mayAwaitRound(each)
                        ? sentences(each, false) + ". Its next round may not have begun yet"
                                + alternatives
                                        .dialects()
                                        .map(option -> ". If waiting does not help, try another " + option)
                                        .orElse("")
                        : sentences(each, isSuspect(each, hasGivenUp)));
    }

    /// Whether a failed command should name a cause for a partner that it has never understood. Another dialect is
    /// always worth a try. Otherwise, hanging up without a word is no sign of another protocol, because a server
    /// without a free slot does the same.
    private boolean isSuspect(Conversation conversation, boolean hasGivenUp) {
        return alternatives.dialects().isPresent()
                || hasLikelyCause(conversation)
                || (!conversation.isClosed() && (hasGivenUp || isOverdue(conversation)));
    }

    /// Any attempt to use TCP leaves a conversation or a failed contact.
    private boolean wereDatagramsUnanswered() {
        return hasSent
                && host.conversations().isEmpty()
                && host.contacts().failed().isEmpty();
    }

    private String sentences(Conversation conversation, boolean withCause) {
        String request = isUnderstood(conversation)
                ? ""
                : requests.in(conversation)
                        .map(text -> ". dsim had sent '" + text + "'")
                        .orElse("");
        return conversation.peer() + " " + behaviour(conversation) + request
                + (withCause ? ". " + cause(conversation) : "");
    }

    private String behaviour(Conversation conversation) {
        if (conversation.stage() == Stage.CONNECTING) {
            return "has not answered the attempt to connect";
        } else if (conversation.bytes().size() == 0) {
            return conversation.stage() == Stage.CALLED
                    ? "connected and sent nothing"
                    : "accepted the connection and sent nothing";
        }
        return conversation.isClosed() && isUnderstood(conversation)
                ? "ended the connection within a message"
                : "sent this, which dsim does not understand: "
                        + ForeignText.of(conversation).explained();
    }

    private String cause(Conversation conversation) {
        if (conversation.stage() == Stage.CONNECTING) {
            return ThisMachine.has(conversation.peer())
                    ? "It may be stalled"
                    : "Check the address, and whether a firewall drops the packets";
        }

        return "It may speak another protocol"
                + helpfulDialects(conversation)
                        .map(option -> ", so try another " + option)
                        .orElse(
                                ". Your own programs can run together in the simulator with any protocol: see 'Your own programs' in the manual");
    }

    /// A server may answer another dialect differently. But a program that speaks first would send the same bytes
    /// again.
    private Optional<String> helpfulDialects(Conversation conversation) {
        boolean hasSpokenFirst = conversation.isCaller() || (conversation.stage() == Stage.HEARD && !hasSent);
        boolean hasFixedAnswer =
                alternatives.isAnswerFixed() && conversation.bytes().size() > 0;
        return hasSpokenFirst || hasFixedAnswer
                ? alternatives.dialectsFor(conversation.bytes())
                : alternatives.dialects();
    }
}
