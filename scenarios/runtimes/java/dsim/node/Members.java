package dsim.node;

import static dsim.node.Hook.Place.RESULT;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;

/**
 * Sorts the methods and constructors that reflection lists. The JVM orders them by addresses, which differ between runs. All other
 * lists of methods are made from these two, and fields, nested classes and annotations have the order of the class file.
 *
 * <p>The JDK needs reflection to create a lambda, so this class must not use one.
 */
public final class Members implements Comparator<Executable> {

    private static final String CLASS = "java/lang/Class";

    private Members() {}

    @Hook(at = RESULT, of = CLASS + ".getDeclaredMethods0", in = CLASS, firstEdition = 6)
    public static Method[] sortMethods(Method[] methods) {
        Arrays.sort(methods, new Members());
        return methods;
    }

    @Hook(at = RESULT, of = CLASS + ".getDeclaredConstructors0", in = CLASS, firstEdition = 6)
    public static Constructor<?>[] sortConstructors(Constructor<?>[] constructors) {
        Arrays.sort(constructors, new Members());
        return constructors;
    }

    @Override
    public int compare(Executable first, Executable second) {
        int order = first.getName().compareTo(second.getName());
        if (order == 0) {
            order = Boolean.compare(first.isSynthetic(), second.isSynthetic());
        }
        if (order == 0) {
            order = Integer.compare(first.getParameterCount(), second.getParameterCount());
        }
        return order != 0 ? order : types(first).compareTo(types(second));
    }

    private static String types(Executable member) {
        String parameters = Arrays.toString(member.getParameterTypes());
        return member instanceof Method method
                ? parameters.concat(method.getReturnType().getName())
                : parameters;
    }
}
