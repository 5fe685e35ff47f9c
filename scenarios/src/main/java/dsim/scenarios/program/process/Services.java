package dsim.scenarios.program.process;

import com.google.common.collect.ImmutableList;
import java.util.ServiceLoader;

/// The launchers that the packages of the languages provide through `META-INF/services`.
final class Services {

    static final ImmutableList<Launcher> LAUNCHERS = all(Launcher.class);
    static final CheckerLauncher CHECKERS = all(CheckerLauncher.class).getFirst();

    private Services() {}

    private static <S> ImmutableList<S> all(Class<S> service) {
        return ImmutableList.copyOf(ServiceLoader.load(service, service.getClassLoader()));
    }
}
