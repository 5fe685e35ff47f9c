package dsim.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test that runs once for each of several seeds, and appears as one test. Its one parameter is of type
 * {@link dsim.random.Seed}. A failure names the seed, and {@code -Dseed=17} runs the test with this seed only.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(EachSeed.class)
public @interface SeededTest {

    /// The number of seeds, from 1 up. The quickest build that runs the test tries only a [Sample] of them.
    int seeds() default 100;

    /** Seeds that have failed before. They run first. */
    long[] pinned() default {};
}
