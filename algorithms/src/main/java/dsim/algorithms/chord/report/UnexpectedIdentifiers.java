package dsim.algorithms.chord.report;

import com.google.common.collect.ImmutableListMultimap;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
import dsim.algorithm.local.LocalWarning;
import dsim.algorithms.chord.protocol.ChordConfig;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.Peer;
import dsim.trace.TraceEvent;
import java.util.Optional;

/// Warns of the first node in another process whose identifier is not the identifier that this process has drawn for
/// that node.
public final class UnexpectedIdentifiers implements LocalWarning {

    private final ImmutableListMultimap<Address, Peer> expected;
    private Optional<String> warning = Optional.empty();

    public UnexpectedIdentifiers(GroupContext<ChordConfig> group) {
        ChordConfig config = group.config();
        // After each session, a node returns with a new identifier.
        this.expected =
                config.drawsAsSimulated(group.allNodes()) && config.session().isEmpty()
                        ? config.members(group.allNodes(), group.seed())
                        : ImmutableListMultimap.of();
    }

    @Override
    public void on(TraceEvent event) {
        if (warning.isEmpty()
                && event.kind() == TraceEvent.Kind.DELIVER
                && event.subject() instanceof Envelope envelope
                && isUnexpected(envelope.from())) {
            warning = Optional.of(envelope.from().address().host()
                    + " has another identifier than in the simulated ring. Its process probably has another --seed, other"
                    + " options, or an older release of dsim. That can break the ring, for example if two members get the"
                    + " same identifier. Start all processes with the same release, options and seed");
        }
    }

    private boolean isUnexpected(Peer member) {
        return expected.containsKey(member.address()) && !expected.containsEntry(member.address(), member);
    }

    @Override
    public Optional<String> text() {
        return warning;
    }
}
