package dsim.algorithms.chord;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.algorithms.chord.report.LookupSteps;
import dsim.algorithms.lab.Input.Places;
import dsim.algorithms.lab.Lab;
import dsim.algorithms.lab.Tally;
import java.util.Optional;

/// The lab in which a ring of nodes stores a key, and looks it up.
public final class ChordLab {

    public static final Lab LAB = Lab.named("chord", "Chord")
            .exercises("chord-paper-ring")
            .topic("dht")
            .metric("chord.path-length")
            .input("--nodes", "3", "the number of nodes, if you give no --ids")
            .input("--bits", "6", "the length m of an identifier")
            .input(
                    "--ids",
                    "0,1,3",
                    "the identifiers of all nodes, in any order",
                    new Places.OfEachNode("chord", "virtual", "identifiers", "random"))
            .input(
                    "--key",
                    "mango",
                    "the key to store and look up; with --ids, a number is not hashed, and 6,10,15 are three keys",
                    new Places.Requests(
                            "key", ImmutableSet.of("put", "get", "lookup"), "given-keys", /* mayList= */ true))
            .input(
                    "--starter",
                    "n3",
                    "who looks up the key: a name, or one of the --ids; as in textbooks, the lookup then follows only fingers",
                    new Places.Starters(
                            ImmutableSet.of("get", "lookup"), Optional.of("chord"), ImmutableMap.of("successors", "1")))
            .input(
                    "--value",
                    "ripe",
                    "the value of that key",
                    new Places.Requests("value", ImmutableSet.of("put"), "given-values", /* mayList= */ false))
            .input("--successors", "1", "the successors that a node knows: 2, or 1 with --starter")
            .experiment("Which node stores my own key?", "--key mango")
            .experiment("Which way does a lookup take in a smaller ring?", "--nodes 8")
            .experiment("Does a value survive the crash of its owner?", "--crash n6@60s")
            .experiment("Do more successors shorten a lookup?", "--successors 8")
            .experiment("Can I store a value of my own?", "--value ripe")
            .terms(LookupSteps::of)
            .build();

    private ChordLab() {}

    /// The answers to the requests of a node or a client.
    static Tally tally() {
        return new Tally().notes(ChordObservation.Answered.class, answered -> {
            String value = answered.answer()
                    .value()
                    .map(row -> ", with the value " + Tally.quoted(String.join(", ", row.values())))
                    .orElse("");
            return (answered.answer().isOk() ? "completed " : "got no answer to ") + answered.request() + " "
                    + Tally.quoted(answered.key()) + value;
        });
    }
}
