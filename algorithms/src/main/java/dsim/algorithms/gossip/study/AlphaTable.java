package dsim.algorithms.gossip.study;

import dsim.document.Numbers;
import dsim.document.Table;
import dsim.document.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The table of the exponents to quote. */
final class AlphaTable {
    /** With more sizes, 80 columns have no room for the reason of a conclusion. */
    private static final int SIZES_BESIDE_REASON = 5;

    /** A row of the table by size. A rule's spreads and its theory have a second row, so that many sizes fit. */
    private record Row(AttachmentTheory rule, QuotedAlpha largest, boolean isSecond) {}

    private AlphaTable() {}

    static Table of(AlphaReport report, String key) {
        return report.sizes().size() == 1 ? of(report.quotedForLargest(), "rule", key) : bySize(report, key);
    }

    /** A table with a row for each α. */
    static Table of(List<QuotedAlpha> rows, String heading, String key) {
        return Table.of(key, title(rows), rows)
                .words("", heading, QuotedAlpha::label)
                .numbers("", "peers", row -> row.fits().peers())
                .numbers("", "α", QuotedAlpha::estimate)
                .numbers("", "theory", QuotedAlpha::theoryText)
                .numbers("", "p", row -> row.test().map(test -> Value.of(test.p(), 2)))
                .words("", "power law?", row -> row.conclusion().phrase)
                .build();
    }

    private static String title(List<QuotedAlpha> rows) {
        return (rows.stream().anyMatch(row -> row.fits().overlays() > 1)
                        ? "Median α ± spread of single overlays,"
                        : "α")
                + " by the discrete fit" + (rows.stream().anyMatch(QuotedAlpha::isUsual) ? "; * by the usual fit" : "");
    }

    private static Table bySize(AlphaReport report, String key) {
        List<Row> rows = new ArrayList<>();
        for (AttachmentTheory rule : report.rules()) {
            QuotedAlpha largest = report.largest(rule).quoted();
            rows.add(new Row(rule, largest, false));
            if (rule.exponent().isPresent()
                    || report.of(rule).stream()
                            .anyMatch(fit -> fit.quoted().spread().isPresent())) {
                rows.add(new Row(rule, largest, true));
            }
        }
        Table.Columns<Row> table = Table.of(key, title(report.quotedForLargest()), rows)
                .leading(1)
                .words(
                        "",
                        "rule",
                        row -> row.isSecond()
                                ? row.largest()
                                        .theoryText()
                                        .map(alpha -> "(theory:\u00a0" + alpha + ")")
                                        .orElse("")
                                : row.largest().label());
        for (int n : report.sizes()) {
            table.numbers(
                    "",
                    (n == report.sizes().first() ? "N\u00a0=\u00a0" : "") + Numbers.grouped(n),
                    row -> cell(report, row, n));
        }
        boolean hasRoom = report.sizes().size() <= SIZES_BESIDE_REASON;
        Function<QuotedAlpha.Conclusion, String> words = conclusion -> hasRoom ? conclusion.phrase : conclusion.word;
        return table.words(
                        "",
                        hasRoom ? "last N: power law?" : "power law?",
                        row -> row.isSecond() ? "" : words.apply(row.largest().conclusion()))
                .build();
    }

    private static Optional<String> cell(AlphaReport report, Row row, int n) {
        Optional<QuotedAlpha> alpha = report.of(row.rule()).stream()
                .filter(each -> each.n() == n)
                .findFirst()
                .map(DegreeFit::quoted);
        return row.isSecond()
                ? Optional.of(alpha.flatMap(QuotedAlpha::spread)
                        .map(half -> "±" + Numbers.fixed(half, 2))
                        .orElse(""))
                : alpha.filter(each -> each.isUsual() == row.largest().isUsual())
                        .flatMap(QuotedAlpha::value);
    }
}
