package dsim.algorithm;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Describes one parameter on a component of a configuration record. The key in scenario files and the option on the
/// command line are the component's name in lower case with hyphens: `answerWithin` is `answer-within` and
/// `--answer-within`.
///
/// The type of the component says how a value is written:
///
/// | type | written |
/// | --- | --- |
/// | `boolean`, `int`, `long`, `double`, `String` | `true`, `7`, `0.5`, `any text` |
/// | `java.time.Duration` | `250ms` |
/// | an enum | its constants in lower case with hyphens, or what `toString()` returns |
/// | `dsim.actor.ByteString` | hexadecimal digits; live a [#file()] with the bytes |
/// | `dsim.actor.Address` | a node such as `p1`; live also `HOST:PORT` |
/// | `ImmutableList<Address>` | a group such as `p`, or a list of nodes |
/// | `ImmutableList<T>` | `[a, b]` |
/// | `Range<T>` | `5ms..20ms`, or one value |
/// | `Optional<T>` | as `T`, or the word [#absent()], or not at all |
/// | a class with `public static T parse(String)` | what that method accepts |
///
/// If `parse` throws an `IllegalArgumentException`, its message is the error that the user reads.
///
/// A component without this annotation is a record of further parameters at the same level. Several algorithms can
/// share such a record.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Param {

    /// Returns the description of the parameter: at most ten words where possible, no full stop.
    String value();

    /// The value where none is given, as it would be written. Without one the parameter is required, unless it is
    /// optional.
    String byDefault() default "";

    /// The least value, itself allowed, as it would be written.
    String min() default "";

    /// The greatest value, itself allowed, as it would be written.
    String max() default "";

    /// The word for an empty `Optional`, such as `never`; also its default if [#byDefault()] is empty.
    String absent() default "";

    /// The unit in which scenarios and options give the number.
    Unit unit() default Unit.NONE;

    /// Whether all groups of a scenario that run the algorithm need the same value.
    boolean shared() default false;

    /// Live: the place among the arguments of the command, from 1; 0 for an option. A [#file()] may share its place
    /// with another parameter, as in `FILE` or `KEY VALUE`. The argument then names the file only if no further
    /// argument follows.
    int position() default 0;

    /// Live: the value if the option is given without one, as it would be written; empty: the option needs a value.
    /// `=other` takes the value of the option `--other`, which then keeps its default.
    String bare() default "";

    /// Live: the placeholder for the value in the help, such as `HOST:PORT`; empty: chosen by the type.
    String label() default "";

    /// Live: whether the command line names a file that holds the value.
    boolean file() default false;

    /// The unit in which scenarios and options give the number.
    enum Unit {
        /// A plain number.
        NONE,
        /// A `double` from 0 to 1, written `30%`.
        RATIO,
        /// A `long`, written `256KiB`.
        BYTES,
        /// A `long`, written `10Mbit/s`.
        BITS_PER_SECOND
    }
}
