package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableSet;
import dsim.algorithms.election.study.ClosedForms.ClosedForm;
import dsim.algorithms.election.study.ElectionTrial.Situation;

/**
 * The messages of an algorithm in a situation in which {@code measure elections} compares algorithms.
 *
 * @param dead how many of the n nodes have crashed before the election
 * @param variable what the number of messages depends on besides n
 * @param trials the situations of those of the algorithm's elections that are such a case
 */
public record Comparison(
        Start start,
        int dead,
        String variable,
        ClosedForm best,
        ClosedForm mean,
        ClosedForm worst,
        ImmutableSet<Situation> trials) {

    /** Which nodes start the election. */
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

    /** A case with the closed forms of an algorithm's own table. */
    public static Comparison of(Start start, int dead, ClosedForms forms, Situation... trials) {
        return new Comparison(
                start, dead, forms.variable(), forms.best(), forms.mean(), forms.worst(), ImmutableSet.copyOf(trials));
    }

    /** A case whose number of messages depends on n only. */
    public static Comparison of(Start start, int dead, ClosedForm form, Situation trial) {
        return new Comparison(start, dead, "n only", form, form, form, ImmutableSet.of(trial));
    }

    /** The number of live nodes as a formula. */
    String live() {
        return dead == 0 ? "n" : "n\u00a0−\u00a0" + dead;
    }
}
