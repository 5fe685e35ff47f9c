package dsim.algorithms.clocks;

import com.google.common.collect.ImmutableSet;
import dsim.algorithms.clocks.report.ClockSteps;
import dsim.algorithms.lab.Input.Places;
import dsim.algorithms.lab.Lab;

/// The lab in which devices set their clocks by a time server.
public final class CristianLab {

    public static final Lab LAB = Lab.named("cristian", "Cristian")
            .exercises("clocks-four-production-lines")
            .topic("clocks")
            .metric("clock.error")
            .server("serve", "clock")
            .input(
                    "--clock",
                    "server=10:54:28",
                    "what server shows when it answers, or phone or laptop when it asks; may be repeated; phone=-7min sets how far a clock is ahead",
                    new Places.Clocks(ImmutableSet.of("cristian")))
            .input("--latency", "20ms", "the one-way delay, RTT/2, or a range such as 5ms..1s")
            .input("--tries", "3", "a device's requests; the shortest round trip counts")
            .input("--min-delay", "5ms", "the least one-way delay that the devices assume")
            .input("--every", "5s", "the time between synchronizations")
            .experiment("How large is the error after a single request?", "--tries 1")
            .experiment("What if both directions take equally long?", "--latency 20ms")
            .experiment("What if the delays vary widely?", "--latency 5ms..1s")
            .experiment(
                    "What if the phone is seven minutes behind?",
                    "--clock server=9:07 --clock phone=9:00 --latency 20ms")
            .experiment("What if the phone's clock runs too fast?", "--set nodes.phone.clock.drift=100ppm --until 50s")
            .terms(ClockSteps::of)
            .build();

    private CristianLab() {}
}
