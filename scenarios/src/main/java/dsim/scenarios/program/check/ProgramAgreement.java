package dsim.scenarios.program.check;

import dsim.algorithms.election.history.AgreementShare;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.scenarios.program.ProgramSettings;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;

/// The metric `election.agreement` of programs. It measures with both [first ids][FirstId], because a late line may
/// show which of them was right all along.
final class ProgramAgreement implements Metric, StateSink {

    private final FirstId firstId;
    private final AgreementShare asAssumed;
    private final AgreementShare fromZero;

    ProgramAgreement(LeaderReadings leaders, ProgramSettings.Edition edition) {
        UnambiguousCheck agreed = LeaderChecks.agreed(leaders, edition);
        firstId = leaders.firstId();
        asAssumed = new AgreementShare(
                () -> leaders.assumed().voters() > 0, () -> agreed.assumed().holds());
        fromZero = new AgreementShare(
                () -> firstId.fromZero().voters() > 0,
                () -> firstId.isOpen() && agreed.fromZero().holds());
    }

    @Override
    public void on(TraceEvent event) {
        asAssumed.on(event);
        fromZero.on(event);
    }

    @Override
    public void onEndOfRun(long endNanos) {
        asAssumed.onEndOfRun(endNanos);
        fromZero.onEndOfRun(endNanos);
    }

    @Override
    public Measurement measurement() {
        return (firstId.state() == FirstId.State.ZERO ? fromZero : asAssumed).measurement();
    }
}
