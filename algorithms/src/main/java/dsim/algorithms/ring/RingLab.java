package dsim.algorithms.ring;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.algorithms.lab.Input.Places;
import dsim.algorithms.lab.Lab;
import java.util.Optional;

/// The lab in which processes elect a coordinator, on a ring or by Bully.
public final class RingLab {

    /// An identifier takes the place of the days to a birthday.
    private static final int ID_MAX = 366;

    public static final Lab LAB = Lab.named("ring", "Bully and ring")
            .scenario("ring-process-five-starts")
            .exercises("bully-coordinator-collapses", "bully-leader-crash", "ring-leader-crash")
            .inMenu("bully-coordinator-collapses", "the textbook's Bully")
            .inMenu("ring-process-five-starts", "ring election")
            .topic("elections")
            .metric("election.messages")
            .input("--nodes", "6", "the number of processes: p1, p2, ...")
            .input(
                    "--ids",
                    "3,32,5",
                    "the numbers of all processes, in the order of the ring",
                    new Places.Processes(ImmutableSet.of("ring", "chang-roberts", "bully"), ID_MAX))
            .input(
                    "--starter",
                    "2",
                    "who starts the election; 2,5 start together",
                    new Places.Starters(ImmutableSet.of("elect"), Optional.empty(), ImmutableMap.of()))
            .input("--crash", "p8@500ms", "who crashes, and when; the ring elects at 1 s")
            .input("--order", "smallest", "which number wins: smallest or largest")
            .alternative(
                    "For the textbook's Bully, after the highest process has crashed",
                    "run bully-coordinator-collapses --ids 0,1,2,3,4,5,6,7 --starter 4")
            .experiment("What if another node starts the election?", "--starter p2")
            .experiment(
                    "What does Chang–Roberts cost on my own ring?",
                    "--set nodes.p.run=chang-roberts --ids 3,32,5,80,6,12 --starter 6")
            .experiment("Who wins if the highest node is down?", "--crash p8@500ms")
            .experiment("What if all nodes start an election at once?", "--elect-on-start --set workload=[]")
            .experiment("What does the same election cost with Bully?", "--set nodes.p.run=bully")
            .build();

    private RingLab() {}
}
