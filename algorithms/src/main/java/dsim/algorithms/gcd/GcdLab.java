package dsim.algorithms.gcd;

import dsim.algorithms.gcd.protocol.GcdObservation;
import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Lab;
import dsim.algorithms.lab.Tally;
import dsim.document.Numbers;

/// The lab in which a client gets the list of a group from the GCD, and greets each member.
public final class GcdLab {

    public static final Lab LAB = Lab.named("gcd", "GCD client")
            .scenario("gcd-greetings")
            .input("--nodes", "m=5", "how many members answer at once")
            .input("--answer-within", "2s", "how long the client waits for a member")
            .input("--dialect", "f24", "the messages of your course's year")
            .input("--crash", "m1@500ms", "who else crashes, and when")
            .input(Input.LATENCY)
            .experiment("Does the late member answer if the client waits longer?", "--answer-within 2s")
            .experiment("Does a larger group take longer to greet?", "--nodes m=5")
            .experiment("What if no member is dead?", "--set faults=[]")
            .experiment("What if another member crashes?", "--crash m1@500ms")
            .experiment("How does the client fail if the GCD is down?", "--crash g@500ms")
            .build();

    private GcdLab() {}

    /// The answers that a client has got, and the requests that the GCD or a member has answered.
    static Tally tally() {
        return new Tally()
                .notes(
                        GcdObservation.ListReceived.class,
                        list -> "got a list of "
                                + Numbers.counted(list.members().size(), "member"))
                .notes(
                        GcdObservation.MemberAnswered.class,
                        got -> "got " + Tally.shortened(got.answer()) + " from "
                                + got.member().name())
                .notes(
                        GcdObservation.MemberUnreachable.class,
                        silent -> "got no answer from " + silent.member().name())
                .counts(GcdObservation.Registered.class, "accepted", "registration")
                .counts(GcdObservation.ListSent.class, "sent its list", "time")
                .counts(GcdObservation.GreetingAnswered.class, "answered", "greeting");
    }
}
