package dsim.testkit;

import com.google.common.collect.ImmutableList;
import dsim.random.Seed;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs a {@link SeededTest}: one invocation for JUnit, which calls the method with one seed after the other. */
final class EachSeed implements TestTemplateInvocationContextProvider {

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        SeededTest test = AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), SeededTest.class)
                .orElseThrow();
        Sample sample = context.getTags().contains("proof") ? Sample.BEFORE_RELEASE : Sample.BEFORE_PROOFS;
        int count = sample.of(test.seeds());
        return Stream.of(new Loop(seeds(count, test.pinned(), Optional.ofNullable(System.getProperty("seed")))));
    }

    /** The requested seed, else the pinned ones and those from 1 up. */
    static ImmutableList<Seed> seeds(int count, long[] pinned, Optional<String> asked) {
        return asked.map(text -> ImmutableList.of(Seed.parse(text)))
                .orElseGet(() -> LongStream.concat(LongStream.of(pinned), LongStream.rangeClosed(1, count))
                        .distinct()
                        .mapToObj(Seed::of)
                        .collect(ImmutableList.toImmutableList()));
    }

    private record Loop(ImmutableList<Seed> seeds)
            implements TestTemplateInvocationContext, ParameterResolver, InvocationInterceptor {

        @Override
        public String getDisplayName(int invocationIndex) {
            return seeds.size() + " seeds";
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Seed.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return seeds.get(0);
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<@Nullable Void> invocation,
                ReflectiveInvocationContext<Method> call,
                ExtensionContext context) {
            invocation.skip();
            Method method = call.getExecutable();
            method.setAccessible(true);
            for (Seed seed : seeds) {
                try {
                    method.invoke(call.getTarget().orElseThrow(), seed);
                } catch (InvocationTargetException e) {
                    Throwable thrown = e.getTargetException();
                    throw new AssertionError("-Dseed=" + seed + ": " + thrown.getMessage(), thrown);
                } catch (IllegalAccessException e) {
                    throw new AssertionError(e);
                }
            }
        }
    }
}
