package dsim.algorithm;

import com.google.common.collect.ImmutableList;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Describes the algorithms of one folder. Found by [java.util.ServiceLoader]: one line in
/// `META-INF/services/dsim.algorithm.AlgorithmProvider` makes them known everywhere. Scenario files (`*.yaml`) beside
/// the class are shipped scenarios.
///
/// An implementation has a public constructor without parameters and is annotated with [Names].
public interface AlgorithmProvider {

    /// The algorithms, in the order in which they are listed.
    ImmutableList<Algorithm<?, ?, ?>> algorithms();

    /// The studies: what `dsim measure` can do with these algorithms.
    default ImmutableList<Study<?>> studies() {
        return ImmutableList.of();
    }

    /// Commands that prepare or examine files for these algorithms.
    default ImmutableList<Tool<?>> tools() {
        return ImmutableList.of();
    }

    /// The names of the algorithms, so that a command finds the one provider that it needs without loading the others.
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface Names {

        /// The names, as in `run: NAME`.
        String[] value();
    }
}
