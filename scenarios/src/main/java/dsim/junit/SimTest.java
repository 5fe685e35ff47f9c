package dsim.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/// A test that runs once for each of several seeds, and appears as one test. `-Dseed=17` runs it with this seed only.
///
/// Without a [#scenario], the method has a parameter of type [dsim.random.Seed] and builds its own simulation. With a
/// scenario, each run must pass all checks of the scenario; the method may have a parameter of type
/// [dsim.scenarios.run.RunResult] for further assertions. The first failing run is written as an HTML report to
/// `dsim-reports` in the build directory.
///
/// Methods such as `@BeforeEach` run once for all seeds, so they cannot have these parameters. A failed assumption
/// skips its seed; if it skips all, the test is aborted. `@Timeout` applies to all seeds together.
///
/// A [vacuous][dsim.document.Status#VACUOUS] run fails the test. With random faults, it is enough that half of the runs
/// pass, and the test prints their number. Runs in which all random faults missed are left out of this count.
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(SimTestExtension.class)
public @interface SimTest {

    /// The number of seeds: 20 runs the seeds 1 to 20. Use [#pinned] for particular seeds. If 0, only the pinned ones;
    /// without these, 100.
    int seeds() default 0;

    /// Seeds that run first, such as those that once failed.
    long[] pinned() default {};

    /// The scenario: a file in the package of the test class, in the working directory, or beside an algorithm, such as
    /// `bully-leader-crash.yaml`.
    String scenario() default "";

    /// Whether the seeds vary the programs of the scenario as the seeds of `hunt` do: thread switches, TCP writes,
    /// hashes, and random faults that aim at messages. A seed then gives the run that it gives in `hunt`.
    boolean vary() default false;
}
