package dsim.algorithm.node;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.base.CaseFormat;
import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.reflect.TypeToken;
import dsim.algorithm.Node;
import dsim.algorithm.NodeContext;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A user's subclass of [Node], as reflection shows it. Each method throws an [IllegalArgumentException] with a
/// sentence for the user if the class breaks a rule.
final class NodeClass {

    /// The configuration of a class whose constructor takes no record.
    record NoParameters() {}

    private static final ImmutableList<Class<?>> NUMBERS = ImmutableList.of(int.class, long.class, double.class);

    private final Class<?> type;
    private final Constructor<?> constructor;
    private final ImmutableList<Field> shownFields;
    private final PersistentFields persistentFields;
    private final boolean handlesTimers;

    NodeClass(String fileName, Class<?> type) {
        checkArgument(
                Node.class.isAssignableFrom(type),
                "%s must extend Node<MESSAGE>. For a program with a main method, write 'java: %s' in a scenario",
                type.getSimpleName(),
                fileName);
        checkArgument(!Modifier.isAbstract(type.getModifiers()), "%s must not be abstract", type.getSimpleName());
        Constructor<?>[] constructors = type.getDeclaredConstructors();
        Class<?>[] parameters = constructors[0].getParameterTypes();
        checkArgument(
                constructors.length == 1
                        && parameters.length <= 1
                        && Stream.of(parameters).allMatch(Class::isRecord),
                "%s may have one constructor, which takes nothing or one record of parameters",
                type.getSimpleName());
        this.type = type;
        this.constructor = constructors[0];
        constructor.setAccessible(true);
        this.shownFields =
                FieldText.fieldsOf(type).stream().filter(FieldText::isShown).collect(ImmutableList.toImmutableList());
        this.persistentFields = new PersistentFields(type);
        this.handlesTimers = declares(method -> method.getName().equals("onTimer")
                && List.of(method.getParameterTypes()).equals(List.of(Object.class)));
    }

    boolean handlesTimers() {
        return handlesTimers;
    }

    /// Refuses a method that looks like a handler, but that dsim would never call.
    void requireHandlers(boolean setsTimers) {
        boolean hasStart = declares(method -> method.getName().equals("onStart") && method.getParameterCount() == 0);
        checkArgument(
                hasStart || !declares(method -> Ascii.equalsIgnoreCase(method.getName(), "onStart")),
                "dsim would never call the start of %s: write exactly 'public void onStart()'",
                type.getSimpleName());
        checkArgument(
                !setsTimers || handlesTimers,
                "%s sets a timer, so it needs exactly 'public void onTimer(Object timer)'",
                type.getSimpleName());
    }

    private boolean declares(Predicate<Method> isWanted) {
        return declaredMethods().anyMatch(isWanted);
    }

    /// The methods of the user's class, and then of its superclasses in the file.
    private Stream<Method> declaredMethods() {
        return Stream.<Class<?>>iterate(type, each -> each != Node.class, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                .filter(method -> !method.isSynthetic());
    }

    Class<?> messages() {
        Class<?> messages = TypeToken.of(type)
                .resolveType(Node.class.getTypeParameters()[0])
                .getRawType();
        checkArgument(
                messages.isRecord() || (messages.isInterface() && messages.isSealed()),
                "in Node<%s>, the messages must be a record, or a sealed interface of records",
                messages.getSimpleName());
        return messages;
    }

    Class<? extends Record> config() {
        return constructor.getParameterCount() == 0
                ? NoParameters.class
                : constructor.getParameterTypes()[0].asSubclass(Record.class);
    }

    ImmutableList<Field> shownFields() {
        return shownFields;
    }

    PersistentFields persistentFields() {
        return persistentFields;
    }

    /// The checks that have an annotation, by their names in scenarios.
    ImmutableMap<String, Method> checks(Class<? extends Annotation> annotation) {
        ImmutableMap<String, Method> checks = methods(annotation);
        for (Method method : checks.values()) {
            boolean isOfOneNode = !Modifier.isStatic(method.getModifiers()) && method.getParameterCount() == 0;
            checkArgument(
                    method.getReturnType() == boolean.class && (isOfOneNode || takesAllNodes(method)),
                    "write '@%s boolean %s()' for a check of each node, or '%s' for a check of all nodes",
                    annotation.getSimpleName(),
                    method.getName(),
                    staticForm(annotation, "boolean", method));
        }
        return checks;
    }

    /// The metrics that have an annotation, by their names in scenarios.
    ImmutableMap<String, Method> metrics(Class<? extends Annotation> annotation) {
        ImmutableMap<String, Method> metrics = methods(annotation);
        for (Method method : metrics.values()) {
            checkArgument(
                    NUMBERS.contains(method.getReturnType()) && takesAllNodes(method),
                    "write '%s'",
                    staticForm(annotation, "double", method));
        }
        return metrics;
    }

    private static boolean takesAllNodes(Method method) {
        return Modifier.isStatic(method.getModifiers())
                && List.of(method.getParameterTypes()).equals(List.of(List.class));
    }

    private String staticForm(Class<? extends Annotation> annotation, String result, Method method) {
        return "@" + annotation.getSimpleName() + " static " + result + " " + method.getName() + "(List<"
                + type.getSimpleName() + "> all)";
    }

    private ImmutableMap<String, Method> methods(Class<? extends Annotation> annotation) {
        SortedMap<String, Method> found = new TreeMap<>();
        for (Method method : declaredMethods()
                .filter(each -> each.isAnnotationPresent(annotation))
                .toList()) {
            method.setAccessible(true);
            Method same =
                    found.putIfAbsent(CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_HYPHEN, method.getName()), method);
            checkArgument(
                    same == null || same.getDeclaringClass() != method.getDeclaringClass(),
                    "two methods with @%s are named %s: rename one",
                    annotation.getSimpleName(),
                    method.getName());
        }
        return ImmutableSortedMap.copyOfSorted(found);
    }

    /// Runs the user's constructor, and passes on what that throws.
    @SuppressWarnings("unchecked") // the messages were read from this class
    <M> Node<M> create(NodeContext<M> context, Record config) {
        Object[] arguments = constructor.getParameterCount() == 0 ? new Object[0] : new Object[] {config};
        try {
            return (Node<M>)
                    ScopedValue.where(NodeContext.OF_NEW_NODE, context).call(() -> constructor.newInstance(arguments));
        } catch (InvocationTargetException e) {
            Throwables.throwIfUnchecked(e.getTargetException());
            throw new IllegalStateException(e.getTargetException());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
