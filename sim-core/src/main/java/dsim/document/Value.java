package dsim.document;

import com.google.common.collect.ImmutableMap;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// A value of a fact or of a table cell. Printers for people round it; JSON and CSV keep all digits.
public sealed interface Value
        permits Value.Text,
                Value.Link,
                Value.Whole,
                Value.Quantity,
                Value.Estimate,
                Value.Time,
                Value.Total,
                Value.Check,
                Value.Rows,
                Value.Fields,
                Status,
                Command {

    /// The value of an empty cell or an unknown fact. Shown as `–`, in JSON as null.
    Value NONE = new Quantity(Double.NaN, 0, "");

    /// A text. Control characters may be in it: printers escape them.
    record Text(String text) implements Value {}

    /// A text that a web page links to a file in its own directory. Other formats have only the words.
    ///
    /// @param file the name of the file, without a directory
    record Link(String text, String file) implements Value {}

    /// A number.
    ///
    /// @param value NaN if the number is unknown
    /// @param decimals digits shown after the point
    /// @param unit such as `bytes`; may be empty
    record Quantity(double value, int decimals, String unit) implements Value {}

    /// A whole number that names something, such as a seed: exact however large, without commas.
    ///
    /// @param text the number as it was written, in JSON a member of its own, since many programs round large numbers
    record Whole(BigInteger value, Optional<String> text) implements Value {

        /// A number that no program rounds.
        public Whole(BigInteger value) {
            this(value, Optional.empty());
        }
    }

    /// A mean with its 95 % interval. Shown as `12.3 ± 0.4`, or as `12.3 (12.0 to 13.1)` if the mean is off centre.
    ///
    /// @param low NaN: there are too few values for an interval
    record Estimate(double mean, double low, double high) implements Value {}

    /// A time or duration of a run. Shown in seconds with three decimals, in JSON as whole nanoseconds.
    record Time(long nanos) implements Value {}

    /// A number with its parts.
    ///
    /// @param value the number itself, in JSON under `value`; empty: there are only parts
    /// @param parts by name, in the order in which they are read
    record Total(Optional<Quantity> value, ImmutableMap<String, Quantity> parts) implements Value {}

    /// A table as a part of a fact, in JSON only: a list with an object for each row.
    record Rows(Table table) implements Value {}

    /// Further fields of a report's JSON object, in no other format. They are merged into it, objects by key and lists
    /// by position, and replace nothing.
    ///
    /// @param members computes maps, lists, strings, numbers, booleans and optionals
    record Fields(Supplier<Map<String, ?>> members) implements Value {

        /// Returns a section that contains only these fields.
        public Section asSection() {
            return Facts.topLevel(new Facts.Fact("", "", this));
        }
    }

    /// Whether a check passed. In JSON true or false.
    record Check(boolean isPassed) implements Value {}

    /// The value for an object: a count for a whole number, a check for a boolean, [#NONE] for an empty optional, and
    /// the object's text for all others.
    static Value of(Object object) {
        if (object instanceof Value value) {
            return value;
        } else if (object instanceof Optional<?> optional) {
            return optional.isPresent() ? of(optional.get()) : NONE;
        } else if (object instanceof Integer || object instanceof Long) {
            return of(((Number) object).longValue());
        }
        return object instanceof Boolean isPassed ? new Check(isPassed) : new Text(object.toString());
    }

    static Value of(long count) {
        return new Quantity(count, 0, "");
    }

    /// Returns a number without a unit, shown with the given number of digits after the point.
    static Value of(double value, int decimals) {
        return new Quantity(value, decimals, "");
    }
}
