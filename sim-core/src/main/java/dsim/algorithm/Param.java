package dsim.algorithm;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes one parameter on a component of a configuration record. The key in scenario files and the option on the
 * command line are the component's name in lower case with hyphens: {@code answerWithin} is {@code answer-within} and
 * {@code --answer-within}.
 *
 * <p>The type of the component says how a value is written:
 *
 * <table>
 * <caption>Types of parameters</caption>
 * <tr><th>type</th><th>written</th></tr>
 * <tr><td>{@code boolean}, {@code int}, {@code long}, {@code double}, {@code String}</td><td>{@code true}, {@code 7},
 * {@code 0.5}, {@code any text}</td></tr>
 * <tr><td>{@code java.time.Duration}</td><td>{@code 250ms}</td></tr>
 * <tr><td>an enum</td><td>its constants in lower case with hyphens, or what {@code toString()} returns</td></tr>
 * <tr><td>{@code dsim.actor.ByteString}</td><td>hexadecimal digits; live a {@link #file()} with the bytes</td></tr>
 * <tr><td>{@code dsim.actor.Address}</td><td>a node such as {@code p1}; live also {@code HOST:PORT}</td></tr>
 * <tr><td>{@code ImmutableList<Address>}</td><td>a group such as {@code p}, or a list of nodes</td></tr>
 * <tr><td>{@code ImmutableList<T>}</td><td>{@code [a, b]}</td></tr>
 * <tr><td>{@code Range<T>}</td><td>{@code 5ms..20ms}, or one value</td></tr>
 * <tr><td>{@code Optional<T>}</td><td>as {@code T}, or the word {@link #absent()}, or not at all</td></tr>
 * <tr><td>a class with {@code public static T parse(String)}</td><td>what that method accepts; its {@code
 * IllegalArgumentException} is the error that the user reads</td></tr>
 * </table>
 *
 * <p>A component without this annotation is a record of further parameters at the same level. Several algorithms can
 * share such a record.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Param {

    /** Returns the description of the parameter: at most ten words where possible, no full stop. */
    String value();

    /**
     * The value where none is given, as it would be written. Without one the parameter is required, unless it is
     * optional.
     */
    String byDefault() default "";

    /** The least value, itself allowed, as it would be written. */
    String min() default "";

    /** The greatest value, itself allowed, as it would be written. */
    String max() default "";

    /**
     * The word for an empty {@code Optional}, such as {@code never}; also its default if {@link #byDefault()} is empty.
     */
    String absent() default "";

    /** The unit in which scenarios and options give the number. */
    Unit unit() default Unit.NONE;

    /** Whether all groups of a scenario that run the algorithm need the same value. */
    boolean shared() default false;

    /**
     * Live: the place among the arguments of the command, from 1; 0 for an option. A {@link #file()} may share its
     * place with another parameter, as in {@code FILE} or {@code KEY VALUE}. The argument then names the file only if
     * no further argument follows.
     */
    int position() default 0;

    /**
     * Live: the value if the option is given without one, as it would be written; empty: the option needs a value.
     * {@code =other} takes the value of the option {@code --other}, which then keeps its default.
     */
    String bare() default "";

    /** Live: the placeholder for the value in the help, such as {@code HOST:PORT}; empty: chosen by the type. */
    String label() default "";

    /** Live: whether the command line names a file that holds the value. */
    boolean file() default false;

    /** The unit in which scenarios and options give the number. */
    enum Unit {
        /** A plain number. */
        NONE,
        /** A {@code double} from 0 to 1, written {@code 30%}. */
        RATIO,
        /** A {@code long}, written {@code 256KiB}. */
        BYTES,
        /** A {@code long}, written {@code 10Mbit/s}. */
        BITS_PER_SECOND
    }
}
