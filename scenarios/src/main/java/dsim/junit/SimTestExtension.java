package dsim.junit;

import com.google.common.collect.ImmutableList;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.seeds.Judgement;
import dsim.scenarios.workspace.Invocation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/// Implements [SimTest]: one invocation for JUnit, which calls the method once for each seed.
final class SimTestExtension implements TestTemplateInvocationContextProvider {

    /// Selects a single seed: a configuration parameter of JUnit, and so a system property.
    static final String SEED_PROPERTY = "seed";

    /// The variable that selects a seed under Gradle, which passes the environment to tests, but no properties.
    static final String SEED_VARIABLE = "DSIM_TEST_SEED";

    private static final int DEFAULT_SEEDS = 100;

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        SimTest test = AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), SimTest.class)
                .orElseThrow();
        ImmutableList<Seed> seeds = context.getConfigurationParameter(SEED_PROPERTY)
                .or(() -> Optional.ofNullable(System.getenv(SEED_VARIABLE)))
                .map(seed -> ImmutableList.of(Seed.parse(seed)))
                .orElseGet(() -> seeds(test));
        Optional<TestScenario> scenario = test.scenario().isEmpty()
                ? Optional.empty()
                : Optional.of(TestScenario.read(
                        context.getRequiredTestClass(), test.scenario(), test.vary(), AlgorithmRegistry.ofClassPath()));
        return Stream.of(new Seeds(seeds, scenario));
    }

    private static ImmutableList<Seed> seeds(SimTest test) {
        if (test.seeds() < 0) {
            throw new ExtensionConfigurationException("the number of seeds must not be negative: " + test.seeds());
        }
        int last = test.seeds() == 0 && test.pinned().length == 0 ? DEFAULT_SEEDS : test.seeds();
        return LongStream.concat(LongStream.of(test.pinned()), LongStream.rangeClosed(1, last))
                .distinct()
                .mapToObj(Seed::of)
                .collect(ImmutableList.toImmutableList());
    }

    private record Seeds(ImmutableList<Seed> seeds, Optional<TestScenario> scenario)
            implements TestTemplateInvocationContext, ParameterResolver, InvocationInterceptor {

        @Override
        public String getDisplayName(int invocationIndex) {
            return seeds.size() == 1 ? "seed " + seeds.getFirst() : seeds.size() + " seeds";
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            Class<?> type = parameter.getParameter().getType();
            return type == Seed.class || (type == RunResult.class && scenario.isPresent());
        }

        /// A placeholder, replaced for each seed.
        @Override
        public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            if (!parameter.getDeclaringExecutable().equals(context.getRequiredTestMethod())) {
                throw new ParameterResolutionException(
                        parameter.getDeclaringExecutable().getName()
                                + " runs once for all seeds: only the @SimTest method can have a Seed or RunResult");
            }
            return null;
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<@Nullable Void> invocation,
                ReflectiveInvocationContext<Method> call,
                ExtensionContext context)
                throws InterruptedException {
            invocation.skip();
            call.getExecutable().setAccessible(true);
            SeedFailures failures = new SeedFailures(context, seeds.size(), scenario);
            for (Seed seed : seeds) {
                Optional<Judgement> judgement = scenario.flatMap(each -> each.judge(seed));
                if (Thread.interrupted() || (scenario.isPresent() && judgement.isEmpty())) {
                    throw new InterruptedException("interrupted at seed " + seed);
                }
                try {
                    judgement.ifPresent(each -> scenario.orElseThrow().requirePassed(each));
                    invoke(call, seed, judgement.map(Judgement::result));
                    judgement.ifPresent(failures::passed);
                } catch (InterruptedException | OutOfMemoryError e) {
                    throw e;
                } catch (TestAbortedException e) {
                    failures.skipped(e);
                } catch (Throwable e) { // JUnit reports whatever a test throws
                    failures.add(
                            seed,
                            e,
                            judgement
                                    .flatMap(Judgement::worsePlan)
                                    .filter(plan -> plan.outcome() == Status.FAIL)
                                    .isPresent());
                }
            }
            failures.reportUntested();
            failures.throwIfAny();
        }

        private static void invoke(ReflectiveInvocationContext<Method> call, Seed seed, Optional<RunResult> result)
                throws Throwable {
            Class<?>[] types = call.getExecutable().getParameterTypes();
            @Nullable Object[] arguments = call.getArguments().toArray();
            for (int i = 0; i < types.length; i++) {
                if (types[i] == Seed.class) {
                    arguments[i] = seed;
                } else if (types[i] == RunResult.class) {
                    arguments[i] = result.orElseThrow();
                }
            }
            try {
                call.getExecutable().invoke(call.getTarget().orElse(null), arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        }
    }
}
