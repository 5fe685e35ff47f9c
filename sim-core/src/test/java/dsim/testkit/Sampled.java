package dsim.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A slow parameterized test. Without {@code -Pproofs}, Maven runs only its cases 1, 6, 11 and so on, and reports the other cases as skipped.
 * Do not sample the only test of a lab or of an endpoint.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SampledCases.class)
public @interface Sampled {}
