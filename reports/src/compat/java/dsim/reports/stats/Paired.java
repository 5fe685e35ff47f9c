package dsim.reports.stats;

/** @deprecated use a {@link Summary} of the differences */
@Deprecated(since = "0.2.0")
public record Paired(Summary first, Summary second, Summary difference) {

    public static Paired of(double[] first, double[] second) {
        if (first.length != second.length) {
            throw new IllegalArgumentException(
                    "pairs have two values each, not " + first.length + " and " + second.length);
        }
        double[] differences = new double[first.length];
        for (int i = 0; i < first.length; i++) {
            differences[i] = second[i] - first[i];
        }
        return new Paired(Summary.of(first), Summary.of(second), Summary.of(differences));
    }

    public double varianceReduction() {
        double a = first.standardDeviation();
        double b = second.standardDeviation();
        double d = difference.standardDeviation();
        return (a * a + b * b) / (d * d);
    }
}
