package dsim.fault;

import com.google.common.collect.ImmutableList;
import java.util.OptionalLong;

/** @deprecated use {@link FaultReport} */
@Deprecated(since = "0.2.0")
public sealed interface FaultLedger permits FaultReport {

    ImmutableList<FaultReport.Line> lines();

    boolean isVacuous();

    /** @deprecated use {@link FaultReport.Line} */
    @Deprecated(since = "0.2.0")
    sealed interface Line permits FaultReport.Line {

        FaultSchedule.Entry entry();

        OptionalLong armedAtNanos();

        OptionalLong firedAtNanos();

        boolean isIdle();

        default long touched() {
            return ((FaultReport.Line) this).affected();
        }

        default String did() {
            return ((FaultReport.Line) this).effect();
        }
    }
}
