package dsim.reports.stats;

/// The scale of values. It selects the discrete or continuous form of a distribution.
public enum Scale {

    /// Integers such as degrees. Distributions have a probability mass function.
    DISCRETE,

    /// Real numbers such as sizes and times. Distributions have a density.
    CONTINUOUS
}
