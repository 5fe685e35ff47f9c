package dsim.reports.stats;

import dsim.reports.table.NumberColumns;
import dsim.reports.table.NumberSample;
import dsim.reports.table.TableException;
import java.util.Optional;

/// Parses a list of numbers, or a table with one column of them. `#` and `%` start a comment.
public final class DataText {

    private DataText() {}

    /// Thrown if the text is invalid. The message has a line for each error: `LINE:COLUMN` and the reason.
    public static final class MistakesException extends Exception {

        private static final long serialVersionUID = 1;

        private final int count;

        private MistakesException(String message, int count) {
            super(message);
            this.count = count;
        }

        /// The total number of errors, including those that are not in the message.
        public int count() {
            return count;
        }
    }

    /// Parses a text into a tally of its values.
    ///
    /// @param areWhole whether values must be integers
    /// @throws MistakesException if the text contains anything but numbers ≥ 0, or no numbers
    public static Tally values(String text, boolean areWhole) throws MistakesException {
        return read(text, false, areWhole);
    }

    /// Reads lines with a value and its count. Counts of repeated values are added.
    ///
    /// @param areWhole whether values must be integers
    /// @throws MistakesException if a line has another format, or there are no lines
    public static Tally counts(String text, boolean areWhole) throws MistakesException {
        return read(text, true, areWhole);
    }

    private static Tally read(String text, boolean areCounted, boolean areWhole) throws MistakesException {
        try {
            NumberSample sample = new NumberSample(
                    NumberColumns.find(text, Optional.empty(), areCounted, Optional.empty()), areWhole);
            if (sample.errors() > 0) {
                throw new MistakesException(sample.mistakes(), sample.errors());
            } else if (sample.missing() > 0) { // a tally cannot say that they were left out
                throw new MistakesException("1:1 omit missing values: " + sample.summary(), sample.missing());
            }
            return sample.hasCounts() ? Tally.ofCounts(sample.counts()) : Tally.of(sample.values());
        } catch (TableException e) {
            throw new MistakesException(e.brief(), 1);
        }
    }
}
