/// JUnit 5 and 6: tests that run with many seeds.
///
/// Annotate a method with `SimTest` to run it, or a scenario, once for each seed. A failure names its seed, and the
/// command that repeats it. This is the only package that needs JUnit.
@NullMarked
package dsim.junit;

import org.jspecify.annotations.NullMarked;
