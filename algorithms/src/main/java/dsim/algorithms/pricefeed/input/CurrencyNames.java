package dsim.algorithms.pricefeed.input;

import com.google.common.base.CharMatcher;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.reports.table.Cells;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Recognizes currencies and pairs in the cells of a table. Three capitals are a strong sign of a currency. An
/// exchange's codes, such as `USDT`, `1INCH` or `ANETx`, look like other words, so readers accept them only where they
/// expect a currency.
final class CurrencyNames {

    private static final Pattern CODE = Pattern.compile("[A-Z]{3}");
    private static final Pattern PAIR = Pattern.compile("([A-Z]{3})[-/_.:]?([A-Z]{3})(=X)?");
    private static final Pattern SEPARATED = Pattern.compile("([^-/_:]+)[-/_:]([^-/_:]+)");

    /// Other small letters are refused, because GBp and GBx, for example, mean pence.
    private static final Pattern CAPITALS = Pattern.compile("(?!GBx)[0-9]*[^-a-z0-9._][^-a-z_]*x?");

    private CurrencyNames() {}

    /// Whether a cell consists of three capitals.
    static boolean isCode(String cell) {
        return CODE.matcher(cell).matches();
    }

    /// Whether a cell is a pair such as `EUR/USD`, `EUR-USD` or `EURUSD`.
    static boolean isPair(String cell) {
        return PAIR.matcher(cell).matches();
    }

    static boolean isAnyCode(String cell) {
        return isCode(cell)
                || (Currency.isCode(cell)
                        && CAPITALS.matcher(cell).matches()
                        && !Cells.isNumber(cell)
                        && !Cells.isMissing(cell));
    }

    static boolean isAnyPair(String cell) {
        return split(cell).isPresent();
    }

    /// The two currencies of a pair. Codes that do not have three letters need a separator, and `N/A` is too short for
    /// a pair.
    static Optional<List<Currency>> split(String cell) {
        Matcher parts = (isPair(cell) ? PAIR : SEPARATED).matcher(cell);
        return cell.length() > 4 && parts.matches() && isAnyCode(parts.group(1)) && isAnyCode(parts.group(2))
                ? Optional.of(List.of(Currency.of(parts.group(1)), Currency.of(parts.group(2))))
                : Optional.empty();
    }

    /// A code without its final dots, and in letters of the usual width. Codes that differ only in that look alike.
    static String plainCode(Currency currency) {
        StringBuilder plain = new StringBuilder();
        currency.toString()
                .chars()
                .forEach(each -> plain.append((char) (each >= '０' && each <= 'ｚ' ? each - '０' + '0' : each)));
        return CharMatcher.is('.').trimTrailingFrom(plain);
    }
}
