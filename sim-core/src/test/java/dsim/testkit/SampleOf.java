package dsim.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Gives a parameterized test every third row of a source, and all rows in `.ci/release`.
///
/// Use it for one law over many inputs, such as all labs. Do not use it if each row tests another behaviour. The name
/// of the test decides on the first row, so the samples of several tests together reach all inputs.
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ArgumentsSource(SampledRows.class)
public @interface SampleOf {

    MethodSource[] method() default {};

    CsvSource[] csv() default {};

    ValueSource[] values() default {};
}
