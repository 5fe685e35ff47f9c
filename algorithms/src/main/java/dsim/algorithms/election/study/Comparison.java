package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableSet;
import dsim.algorithms.election.study.ClosedForms.ClosedForm;
import dsim.algorithms.election.study.ElectionTrial.Situation;

/// The messages of an algorithm in a situation in which `measure elections` compares algorithms.
///
/// @param dead how many of the n nodes have crashed before the election
/// @param variable what the number of messages depends on besides n
/// @param trials the situations of the algorithm's elections that belong to this case
/// @param worstByLiveNodes the formula of the worst case in terms of m, the number of live nodes
/// @param worstWithAcks the same formula with the acknowledgements included; empty if the algorithm sends none
public record Comparison(
        Start start,
        int dead,
        String variable,
        ClosedForm best,
        ClosedForm mean,
        ClosedForm worst,
        ImmutableSet<Situation> trials,
        String worstByLiveNodes,
        String worstWithAcks) {

    private static final String SIZE_ONLY = "n only";

    /// A case without acknowledgements, whose formula for m live nodes follows from `worst` by substitution.
    public Comparison(
            Start start,
            int dead,
            String variable,
            ClosedForm best,
            ClosedForm mean,
            ClosedForm worst,
            ImmutableSet<Situation> trials) {
        this(start, dead, variable, best, mean, worst, trials, substituted(worst.formula(), dead), "");
    }

    /// One of the formulas of this case in terms of m, the number of live nodes.
    String byLiveNodes(ClosedForm form) {
        return form.equals(worst)
                ? worstByLiveNodes
                : substituted(form.formula(), dead).replaceAll("^\\(([^()]*)\\)$", "$1");
    }

    /// The [#variable] in terms of m.
    String variableByLiveNodes() {
        return variable.equals(SIZE_ONLY)
                ? "m only"
                : substituted(variable.replaceAll("\\bn − " + dead + "\\b", "m"), dead);
    }

    private static String substituted(String formula, int dead) {
        return formula.replaceAll("(?<![A-Za-z])n(?![A-Za-z])", dead == 0 ? "m" : "(m + " + dead + ")");
    }

    /// The nodes that start the election.
    public enum Start {
        ONE("oneStarts", "One node starts"),
        ALL("allStart", "All nodes start");

        final String key;
        final String title;

        Start(String key, String title) {
            this.key = key;
            this.title = title;
        }
    }

    /// A case with the closed forms of an algorithm's own table.
    public static Comparison of(Start start, int dead, ClosedForms forms, Situation... trials) {
        return new Comparison(
                start, dead, forms.variable(), forms.best(), forms.mean(), forms.worst(), ImmutableSet.copyOf(trials));
    }

    /// A case whose number of messages depends on n only.
    public static Comparison of(Start start, int dead, ClosedForm form, Situation trial) {
        return new Comparison(start, dead, SIZE_ONLY, form, form, form, ImmutableSet.of(trial));
    }

    /// Returns this case with a simpler way to write its worst case for m live nodes, such as `m² + m`.
    public Comparison withWorstByLiveNodes(String formula) {
        return new Comparison(start, dead, variable, best, mean, worst, trials, formula, worstWithAcks);
    }

    /// Returns this case with its worst case for m live nodes if acknowledgements count too, such as `4m + 1`.
    public Comparison withAcks(String formula) {
        return new Comparison(start, dead, variable, best, mean, worst, trials, worstByLiveNodes, formula);
    }
}
