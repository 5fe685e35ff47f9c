package dsim.algorithms.gcd.protocol;

import dsim.actor.Context;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.PendingTimer;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GcdBully.Timer;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdRefused;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdUnreachable;
import dsim.algorithms.gcd.protocol.GcdObservation.MembersReceived;
import dsim.algorithms.gcd.protocol.GroupMessage.Join;
import dsim.algorithms.gcd.protocol.GroupMessage.Members;
import dsim.algorithms.gcd.protocol.GroupMessage.Reply;
import dsim.algorithms.pickle.PythonText;
import java.util.Optional;

/// Joins the group at its GCD, and does so again for a current list of members. A join ends in an election, unless it
/// is only a lookup.
final class GcdRegistration {

    private final ProcessId self;
    private final GcdBullyConfig config;
    private final Context<GroupMessage, Timer> context;
    private final KnownMembers members;
    private final PendingTimer<Timer> timer;
    private final Runnable onListed;

    /// The leader that was announced before this member had joined.
    private Optional<ProcessId> announcedBefore = Optional.empty();

    /// The step that follows the latest request in place of an election.
    private Optional<Runnable> afterLookup = Optional.empty();

    private boolean hasMembers;
    private boolean hasJoined;

    GcdRegistration(
            ProcessId self,
            GcdBullyConfig config,
            Context<GroupMessage, Timer> context,
            KnownMembers members,
            PendingTimer<Timer> timer,
            Runnable onListed) {
        this.self = self;
        this.config = config;
        this.context = context;
        this.members = members;
        this.timer = timer;
        this.onListed = onListed;
    }

    /// Asks for the current list, and then takes the next step, even if the GCD has not answered.
    void lookUp(Runnable next) {
        join();
        afterLookup = Optional.of(next);
    }

    void join() {
        afterLookup = Optional.empty();
        context.close(config.gcd());
        context.send(config.gcd(), new Join(self, context.self()));
        timer.set(Timer.GCD_TIMEOUT, config.answerWithin());
    }

    void onAnswer(GroupMessage answer) {
        context.close(config.gcd());
        if (answer instanceof Members received) {
            members.mergeFromGcd(received.members());
            context.emit(new MembersReceived(received.members().size()));
            hasMembers = true;
            if (members.isUnknown(announcedBefore)) {
                announcedBefore = Optional.empty();
                join();
            } else {
                joined();
            }
        } else {
            String text = answer instanceof Reply reply ? reply.text() : "an invalid answer";
            context.emit(new GcdRefused(PythonText.line(text)));
            notJoined();
        }
    }

    void onNoAnswer(String why) {
        context.close(config.gcd());
        context.emit(new GcdUnreachable(why));
        notJoined();
    }

    private void joined() {
        announcedBefore = Optional.empty();
        afterLookup.orElse(onListed).run();
    }

    /// From now on, the member takes part in elections.
    void takePart() {
        if (!hasJoined) {
            hasJoined = true;
            context.emit(new Joined(self, members.order()));
        }
    }

    /// A member that has received the list once can continue without the GCD.
    private void notJoined() {
        if (hasMembers) {
            joined();
        } else {
            timer.set(Timer.NEXT_JOIN, config.joinAgainAfter());
        }
    }

    /// If the GCD's list lacks a leader that is announced meanwhile, the GCD is asked again.
    void onEarlyAnnouncement(Optional<ProcessId> leader) {
        announcedBefore = leader;
    }

    void leave() {
        hasJoined = false;
        context.close(config.gcd());
    }

    boolean hasJoined() {
        return hasJoined;
    }

    /// Whether an election begins as soon as the GCD has answered.
    boolean isAboutToElect() {
        return isJoining() && afterLookup.isEmpty();
    }

    boolean isJoining() {
        return timer.isFor(Timer.GCD_TIMEOUT);
    }
}
