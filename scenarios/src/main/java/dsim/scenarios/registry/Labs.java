package dsim.scenarios.registry;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dsim.algorithm.Deployment.NodeGroup;
import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Lab;
import dsim.algorithms.lab.Terms;
import dsim.scenarios.model.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the shipped labs.
public final class Labs {

    /// The labs in the order of the manual's page "The labs". They are constants, because a browser has no service
    /// loader.
    public static final ImmutableList<Lab> ALL = ImmutableList.<Lab>builder()
            .add(dsim.algorithms.uppercase.lab.UppercaseLab.LAB)
            .add(dsim.algorithms.gcd.GcdLab.LAB)
            .add(dsim.algorithms.gcd.BullyLab.LAB)
            .add(dsim.algorithms.arbitrage.ArbitrageLab.LAB)
            .add(dsim.algorithms.chord.ChordLab.LAB)
            .add(dsim.algorithms.bitcoin.BitcoinLab.LAB)
            .add(dsim.algorithms.gossip.GossipLab.LAB)
            .add(dsim.algorithms.clocks.CristianLab.LAB)
            .add(dsim.algorithms.clocks.BerkeleyLab.LAB)
            .add(dsim.algorithms.ring.RingLab.LAB)
            .add(dsim.algorithms.torrent.TorrentLab.LAB)
            .build();

    private Labs() {}

    public static Optional<Lab> named(String name) {
        return ALL.stream().filter(lab -> lab.name().equals(name)).findFirst();
    }

    public static Optional<Lab> withScenario(String scenario) {
        return ALL.stream().filter(lab -> lab.scenario().equals(scenario)).findFirst();
    }

    /// The lab that a further scenario goes with.
    public static Optional<Lab> withExercise(String scenario) {
        return ALL.stream().filter(lab -> lab.exercises().contains(scenario)).findFirst();
    }

    public static Optional<Lab> withNameOrScenario(String word) {
        return named(word).or(() -> withScenario(word));
    }

    /// New terms for one run of a scenario. A lab recognizes its runs by their algorithms, and so also its copies.
    public static Terms termsOf(Scenario scenario) {
        List<NodeGroup<?>> groups = new ArrayList<>();
        scenario.algorithms()
                .forEach(algorithm ->
                        groups.addAll(scenario.deployment(algorithm).groups()));
        return ALL.stream()
                .flatMap(lab -> lab.terms().apply(groups).stream())
                .findFirst()
                .orElse(Terms.USUAL);
    }

    /// Whether a parameter only records for the [Terms] what the user has given. It does not change a run.
    public static boolean recordsAnInput(String parameter) {
        return parameter.equals(Input.Places.Clocks.RECORDED_IN)
                || ALL.stream()
                        .flatMap(lab -> lab.inputs().stream())
                        .anyMatch(input -> input.places() instanceof Input.Places.Requests of
                                && of.recordedIn().equals(parameter));
    }

    /// The inputs of all labs that have this option.
    public static Stream<Input> inputs(String option) {
        return ALL.stream().flatMap(lab -> lab.input(option).stream());
    }

    /// The scenarios of the labs that a word may mean, followed by the exercises that the word may mean.
    public static ImmutableList<String> scenariosAbout(String word) {
        List<Lab> labs = ALL.stream()
                .filter(lab -> isCalled(lab, word) || hasTopic(lab, word))
                .toList();
        return Stream.concat(
                        labs.stream().map(Lab::scenario),
                        labs.stream()
                                .flatMap(lab -> lab.exercises().stream()
                                        .filter(exercise -> hasTopic(lab, word) || exercise.startsWith(word + "-"))))
                .collect(ImmutableList.toImmutableList());
    }

    private static boolean hasTopic(Lab lab, String word) {
        return Ascii.equalsIgnoreCase(lab.topic(), word) || Ascii.equalsIgnoreCase(lab.topic(), word + "s");
    }

    /// Whether a guessed name, such as `chord` or `bully-lab`, consists of words of a lab's title or scenario.
    private static boolean isCalled(Lab lab, String guess) {
        String words = Ascii.toLowerCase("-" + lab.title().replace(' ', '-') + "-" + lab.scenario() + "-");
        return words.contains("-" + Ascii.toLowerCase(guess).replaceFirst("-lab$", "") + "-");
    }
}
