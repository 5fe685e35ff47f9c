package dsim.testkit;

import com.google.common.collect.MoreCollectors;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.AnnotationConsumer;
import org.junit.jupiter.params.support.ParameterDeclarations;
import org.junit.platform.commons.support.ReflectionSupport;

/// Provides the rows of a test with the annotation [SampleOf].
final class SampledRows implements ArgumentsProvider {

    private static final int STEP = 3;

    @Override
    public Stream<? extends Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context)
            throws Exception {
        SampleOf sample = context.getRequiredTestMethod().getAnnotation(SampleOf.class);
        Annotation source = Stream.<Annotation[]>of(sample.method(), sample.csv(), sample.values())
                .flatMap(Stream::of)
                .collect(MoreCollectors.onlyElement());
        List<? extends Arguments> rows =
                providerOf(source).provideArguments(parameters, context).toList();
        if (!Sample.BEFORE_RELEASE.isTaken()) {
            return rows.stream();
        }
        int first = Math.floorMod(context.getRequiredTestMethod().getName().hashCode(), Math.min(STEP, rows.size()));
        return Sample.BEFORE_RELEASE.every(STEP, rows.subList(first, rows.size())).stream();
    }

    /// JUnit's own provider for a source.
    @SuppressWarnings("unchecked") // each of these providers consumes the annotation that names it
    private static ArgumentsProvider providerOf(Annotation source) {
        ArgumentsProvider provider = ReflectionSupport.newInstance(
                source.annotationType().getAnnotation(ArgumentsSource.class).value());
        ((AnnotationConsumer<Annotation>) provider).accept(source);
        return provider;
    }
}
