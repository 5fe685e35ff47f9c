package dsim.scenarios.registry;

import java.util.stream.Stream;

/// Tells the classes of a user's own algorithms from the classes of dsim and of libraries.
public final class UsersCode {

    private UsersCode() {}

    /// Whether a class of an algorithm, such as its provider or its configuration, was written by the user.
    public static boolean isUsers(Class<?> ofAlgorithm) {
        return !ofAlgorithm.getName().startsWith("dsim.");
    }

    /// The classes that describe the user's algorithms.
    public static Stream<Class<?>> providers(AlgorithmRegistry algorithms) {
        return algorithms.providers().stream().filter(UsersCode::isUsers);
    }

    /// Whether a class comes from the same jar or folder as one of the user's algorithms.
    public static boolean contains(AlgorithmRegistry algorithms, String className) {
        return providers(algorithms).anyMatch(provider -> isBeside(provider, className));
    }

    private static boolean isBeside(Class<?> provider, String className) {
        try {
            Class<?> type = Class.forName(className, false, provider.getClassLoader());
            return isUsers(type) && type.getProtectionDomain().equals(provider.getProtectionDomain());
        } catch (ClassNotFoundException _) {
            return false;
        }
    }
}
