package dsim.fault;

import com.google.common.collect.ImmutableList;
import java.util.OptionalLong;

/** @deprecated use {@link FaultReport} */
@Deprecated
public sealed interface FaultLedger permits FaultReport {

    ImmutableList<FaultReport.Line> lines();

    boolean isVacuous();

    /** @deprecated use {@link FaultReport.Line} */
    @Deprecated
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
