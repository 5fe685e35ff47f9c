/// Statistics of samples: power-law tests, exact degree distributions of growing graphs, confidence intervals and
/// scaling exponents. Equal data and seeds give equal results on every machine. Independent of simulations. Formulas:
/// `docs/statistics.md`.
@NullMarked
package dsim.reports.stats;

import org.jspecify.annotations.NullMarked;
