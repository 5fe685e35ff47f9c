package dsim.algorithms.election.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.HostContext;
import dsim.actor.Observation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Recognizes the messages of a process that was started with other nodes or other identities. If a node followed a
/// leader that it does not know, it could never probe that leader, and would wait for ever.
public final class Strangers {

    /// A listed node has used identities that do not fit this node's electorate.
    public record IdentitiesDiffer(Address sender, ImmutableList<ProcessId> named) implements Observation {}

    /// A node whose identities differed takes part again, presumably after a restart.
    public record IdentitiesAgree(Address sender) implements Observation {}

    private final Electorate electorate;
    private final HostContext<?, ?> context;
    private final Consumer<Address> onDifference;
    private final Set<Address> differing = new HashSet<>();

    /// `onDifference` gets each node whose identities turn out to differ. That node notices the mistake only if it is
    /// sent an identity.
    public Strangers(Electorate electorate, Context<?, ?> context, Consumer<Address> onDifference) {
        this.onDifference = onDifference;
        this.electorate = electorate;
        this.context = HostContext.of(context);
    }

    /// Whether to handle a message that names no identity, and does not make this node wait for its sender.
    public boolean admitsSender(Address from) {
        return !context.hasOtherProcesses() || electorate.at(from).isPresent();
    }

    /// Whether to handle an answer by which the sender takes over or claims to lead.
    public boolean admitsAnswer(Address from) {
        return admitsSender(from) && !differing.contains(from);
    }

    /// Whether to handle a message that names its sender, and perhaps further members.
    public boolean admitsMembers(Address from, ImmutableList<ProcessId> named) {
        return !context.hasOtherProcesses()
                || (admitsSender(from) && admits(from, named, named.contains(electorate.idAt(from))));
    }

    /// Whether to handle a message that passes on the identity of any member.
    public boolean admitsForwarded(Address from, ProcessId named) {
        return !context.hasOtherProcesses() || (admitsSender(from) && admits(from, ImmutableList.of(named), true));
    }

    private boolean admits(Address from, ImmutableList<ProcessId> named, boolean fitsSender) {
        List<Member> known =
                named.stream().map(electorate::of).flatMap(Optional::stream).toList();
        boolean agrees = fitsSender && known.size() == named.size();
        if (agrees) {
            onAgreement(from);
            known.forEach(member -> onAgreement(member.address()));
        } else if (differing.add(from)) {
            context.emit(new IdentitiesDiffer(from, named));
            onDifference.accept(from);
        }
        return agrees;
    }

    private void onAgreement(Address member) {
        if (differing.remove(member)) {
            context.emit(new IdentitiesAgree(member));
        }
    }
}
