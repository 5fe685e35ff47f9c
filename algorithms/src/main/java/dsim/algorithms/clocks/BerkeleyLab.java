package dsim.algorithms.clocks;

import com.google.common.collect.ImmutableSet;
import dsim.algorithms.clocks.report.ClockSteps;
import dsim.algorithms.lab.Input.Places;
import dsim.algorithms.lab.Lab;

/// The lab in which a master moves all clocks to their average.
public final class BerkeleyLab {

    public static final Lab LAB = Lab.named("berkeley", "Berkeley")
            .exercises("berkeley-four-production-lines", "berkeley-three-clocks")
            .topic("clocks")
            .metric("clock.skew")
            .input(
                    "--clock",
                    "3:00,3:25,2:50",
                    "what each clock shows when it is read, the master's first; NODE=-7min sets how far one clock is ahead",
                    new Places.Clocks(ImmutableSet.of("berkeley", "berkeley-slave")))
            .input("--latency", "20ms", "the one-way delay; by default 0s with a list of clocks")
            .input("--every", "10s", "the time between the master's rounds")
            .alternative(
                    "To average only the clocks within 45 min of each other",
                    "run berkeley-three-clocks --clock 3:00,3:25,2:50,9:10 --gamma 45min")
            .experiment("How far does one bad clock pull the average?", "--clock mit=-7min")
            .experiment("What if the master's own clock is wrong?", "--clock master=1min")
            .experiment("What is the average without a crashed clock?", "--crash mit@1s")
            .experiment("How well do the clocks agree on a slow network?", "--latency 300ms")
            .experiment("What if there are more clocks?", "--nodes kmc=3")
            .terms(ClockSteps::of)
            .build();

    private BerkeleyLab() {}
}
