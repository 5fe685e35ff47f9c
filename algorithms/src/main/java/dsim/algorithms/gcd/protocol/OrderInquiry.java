package dsim.algorithms.gcd.protocol;

import com.google.common.collect.Iterables;
import dsim.actor.Context;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.PendingTimer;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GcdBully.Timer;
import dsim.algorithms.gcd.protocol.GcdObservation.OrderAsked;
import dsim.algorithms.gcd.protocol.GcdObservation.OrderNotShown;
import dsim.algorithms.gcd.protocol.GcdObservation.OrderShown;
import dsim.algorithms.gcd.protocol.GroupMessage.Coordinator;
import dsim.algorithms.gcd.protocol.GroupMessage.Election;
import dsim.algorithms.gcd.protocol.GroupMessage.Ok;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;

/// Finds out which identity wins in a group, before a new [GcdBully] takes part in its elections. No message names the
/// order, but an ELECTION only ever goes to stronger members.
///
/// The new member sends a [question][Election#isQuestionTo] to the listed members, the most days first, until one of
/// them answers. That member then holds an election:
///
/// - If its ELECTION comes back, the new member is the stronger of the two.
/// - If only an announcement comes, the new member is the weaker. But the announcement may end an election that began
///   before the question, or overtake the ELECTION. So the new member asks once more, and waits for a second
///   announcement or for the timeout.
///
/// Known limit: if published programs hold an election of their own at that moment, a member of middle rank may take
/// their ELECTION for the reaction.
final class OrderInquiry {

    /// After this many timeouts, the member gives up and keeps the order of its configuration.
    private static final int TIMEOUTS_MAX = 4;

    private final ProcessId self;
    private final GcdBullyConfig config;
    private final Context<GroupMessage, Timer> context;
    private final PendingTimer<Timer> timer;
    private final KnownMembers members;
    private final PeerConnections peers;

    /// Lets the member take part. It gets the latest announcement that has arrived during the inquiry.
    private final Consumer<Optional<Coordinator>> takePart;

    /// The member that is being asked, followed by the members that have not been asked yet.
    private final Deque<ProcessId> candidates = new ArrayDeque<>();

    private Optional<Coordinator> announcement = Optional.empty();
    private Reactions reactions = new Reactions();
    private int timeouts;
    private boolean isPending;

    /// What has happened since the first question to one member.
    private static final class Reactions {
        /// Whether the latest question has got an OK.
        boolean hasAnswered;

        /// Whether the list in the OK ends with its sender. The list in that member's ELECTION then does so too.
        boolean listsItselfLast;

        boolean hasAskedBack;
        int announcements;

        /// Whether an ELECTION has arrived since the latest timeout that another member may have sent.
        boolean isDisturbed;

        /// Whether such an ELECTION has arrived before the latest timeout.
        boolean wasDisturbed;
    }

    OrderInquiry(
            ProcessId self,
            GcdBullyConfig config,
            Context<GroupMessage, Timer> context,
            PendingTimer<Timer> timer,
            KnownMembers members,
            PeerConnections peers,
            Consumer<Optional<Coordinator>> takePart) {
        this.self = self;
        this.config = config;
        this.context = context;
        this.timer = timer;
        this.members = members;
        this.peers = peers;
        this.takePart = takePart;
        this.isPending = config.groupOrder().isPresent();
    }

    /// Whether the member has yet to settle on an order.
    boolean isPending() {
        return isPending;
    }

    boolean isRunning() {
        return timer.isFor(Timer.ORDER_TIMEOUT);
    }

    /// Begins with the members of the GCD's list.
    void start() {
        candidates.clear();
        members.others().keySet().stream().sorted(IdOrder.LARGEST.reversed()).forEach(candidates::add);
        announcement = Optional.empty();
        timeouts = 0;
        askFirstCandidate();
    }

    private void askFirstCandidate() {
        reactions = new Reactions();
        if (candidates.isEmpty() || timeouts >= TIMEOUTS_MAX) {
            finish();
        } else {
            context.emit(new OrderAsked(candidates.getFirst()));
            ask();
        }
    }

    private void ask() {
        reactions.hasAnswered = false;
        peers.cancelRequests();
        peers.sendQuestion(candidates.getFirst());
        timer.set(Timer.ORDER_TIMEOUT, config.answerWithin());
    }

    void onOk(Ok ok) {
        reactions.hasAnswered = true;
        reactions.listsItselfLast =
                candidates.getFirst().equals(Iterables.getLast(ok.members().keySet(), self));
        concludeIfShown();
    }

    /// A question has ended without an OK.
    ///
    /// @param isClosed whether the peer closed the connection in good order: then it may still answer on another one
    void onNoAnswer(ProcessId peer, boolean isClosed) {
        if (isClosed && peers.mayCallBack(peer)) {
            peers.retryQuestion(peer);
        } else if (!reactions.hasAnswered) {
            candidates.removeFirst();
            askFirstCandidate();
        }
    }

    /// An ELECTION may come from another member than the one that was asked, and few dialects name the sender. But
    /// dsim's members list themselves last, and published programs list the newest member last. If any other member is
    /// last, the ELECTION counts only if an earlier question was followed by such an ELECTION too.
    void onElection(Election election) {
        ProcessId asked = candidates.getFirst();
        ProcessId last = election.members().keySet().stream().reduce(asked, (_, later) -> later);
        if (election.from().isPresent()) {
            reactions.hasAskedBack |= election.from().get().equals(asked);
        } else if (reactions.listsItselfLast) {
            reactions.hasAskedBack |= last.equals(asked);
        } else if (last.equals(asked) || last.equals(self) || reactions.wasDisturbed) {
            reactions.hasAskedBack = true;
        } else {
            reactions.isDisturbed = true;
        }
        concludeIfShown();
    }

    void onAnnouncement(Coordinator received) {
        announcement = Optional.of(received);
        reactions.announcements++;
        if (reactions.announcements == 1 && !reactions.isDisturbed) {
            ask();
        } else {
            concludeIfShown();
        }
    }

    void onTimeout() {
        timeouts++;
        if (!reactions.hasAnswered) {
            candidates.removeFirst();
            askFirstCandidate();
        } else if (reactions.announcements > 0 && !reactions.isDisturbed) {
            conclude();
        } else if (timeouts < TIMEOUTS_MAX) {
            reactions.announcements = 0;
            reactions.wasDisturbed |= reactions.isDisturbed;
            reactions.isDisturbed = false;
            ask();
        } else {
            context.emit(new OrderNotShown(candidates.getFirst()));
            finish();
        }
    }

    private void concludeIfShown() {
        boolean isOnlyAnnounced = reactions.announcements > 1 && !reactions.isDisturbed;
        if (reactions.hasAnswered && (reactions.hasAskedBack || isOnlyAnnounced)) {
            conclude();
        }
    }

    private void conclude() {
        ProcessId asked = candidates.getFirst();
        IdOrder shown =
                IdOrder.LARGEST.isAbove(self, asked) == reactions.hasAskedBack ? IdOrder.LARGEST : IdOrder.SMALLEST;
        context.emit(new OrderShown(asked, shown));
        if (config.groupOrder().orElseThrow() == GcdBullyConfig.GroupOrder.ADOPT) {
            members.rankBy(shown);
        }
        finish();
    }

    private void finish() {
        isPending = false;
        timer.cancel();
        peers.cancelRequests();
        takePart.accept(announcement);
    }
}
