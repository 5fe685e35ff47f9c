package dsim.algorithms.torrent.study;

import com.google.common.collect.ImmutableList;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The textbook's answer: the least times by its formulas.
///
/// @param exercises they differ only in the upload rate of the peers
/// @param sizes the numbers of nodes, in ascending order
record LeastTimes(ImmutableList<Exercise> exercises, ImmutableList<Integer> sizes) {

    int largestSize() {
        return sizes.getLast();
    }

    /// Enough decimals for three digits of the shortest time in seconds.
    int decimals() {
        return (int)
                Math.max(0, 2 - Math.floor(StrictMath.log10(exercises.getFirst().peerBound(1))));
    }

    String seconds(double time) {
        return Numbers.grouped(time, decimals()) + " s";
    }

    /// Adds the rate to a text about one exercise, if there are several.
    String qualified(String text, Exercise exercise) {
        return exercises.size() == 1 ? text : text + " (" + exercise.peerRate() + ")";
    }

    /// The textbook's table, which needs no simulation.
    Document document() {
        Table.Columns<Integer> table = Table.of(
                        "", "Seconds with a server alone, and with peers that upload at u", sizes)
                .numbers("", "N", nodes -> nodes)
                .numbers("", "server", nodes -> Value.of(exercises.getFirst().serverBound(nodes), decimals()));
        for (Exercise exercise : exercises) {
            table.numbers("", exercise.peerRate(), nodes -> Value.of(exercise.peerBound(nodes), decimals()));
        }
        return Document.of(
                "The least possible times, by the formulas",
                Status.NONE,
                "",
                ImmutableList.of(table.build(), new Paragraphs("", "", notes())));
    }

    private ImmutableList<String> notes() {
        String wait =
                "dsim now simulates these transfers, which can take minutes. If you need only the table, press Ctrl-C.";
        return exercises.size() == 1
                ? ImmutableList.of(wait)
                : ImmutableList.of(
                        "In each column, all peers upload at the same rate. If your peers differ, give their mean for --peer-up, and the slowest rate for --peer-down.",
                        wait);
    }

    Facts formulas() {
        int nodes = largestSize();
        Exercise first = exercises.getFirst();
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact("", "given", first.givenNumbers() + (exercises.size() == 1 ? ", " + first.peerRate() : "")));
        facts.add(new Fact("", "server", first.serverFormula(nodes)));
        exercises.forEach(each -> facts.add(new Fact("", "peers", qualified(each.peerFormula(nodes), each))));
        return new Facts("", "The least possible times for N = " + Numbers.grouped(nodes), ImmutableList.copyOf(facts));
    }

    String conclusion() {
        int nodes = largestSize();
        return "For " + Numbers.counted(nodes, "node") + ", a server alone needs at least "
                + seconds(exercises.getFirst().serverBound(nodes)) + ", and peers need at least "
                + exercises.stream()
                        .map(each -> qualified(seconds(each.peerBound(nodes)), each))
                        .collect(Collectors.joining(", "))
                + ".";
    }
}
