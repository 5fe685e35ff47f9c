package dsim.algorithms.gcd;

import dsim.algorithms.lab.Input.Places;
import dsim.algorithms.lab.Lab;

/// The lab in which students join through the GCD, and elect a leader by their birthdays.
public final class BullyLab {

    public static final Lab LAB = Lab.named("bully", "Bully with a GCD")
            .scenario("gcd-birthday-election")
            .exercises("gcd-leader-crash")
            .terms(BirthdayTerms::of)
            .topic("elections")
            .metric("election.messages")
            .server("serve", "gcd")
            .input(
                    "--identity",
                    "40,1234567",
                    "student1's days to the birthday and SU id; repeat it for student2",
                    new Places.Identities("gcd-bully"))
            .input("--nodes", "8", "the number of students")
            .input("--order", "largest", "which identity wins: smallest or largest")
            .input("--answer-within", "2s", "how long a student waits for an OK")
            .input("--crash", "leader@5s", "who crashes, and when")
            .alternative(
                    "For the textbook's Bully, after the highest process has crashed",
                    "run bully-coordinator-collapses --ids 0,1,2,3,4,5,6,7 --starter 4")
            .experiment(
                    "Do I win if my birthday is in 40 days, and another in 90?",
                    "--nodes 2 --identity 40,1234567 --identity 90,4100200")
            .experiment("Who takes over if the leader crashes?", "--crash leader@5s")
            .experiment("What if the winner joins late?", "--set nodes.student5.start=20s")
            .experiment("Who leads if the largest identity wins?", "--order largest")
            .experiment("What do the elections cost among twelve students?", "--nodes 12")
            .build();

    private BullyLab() {}
}
