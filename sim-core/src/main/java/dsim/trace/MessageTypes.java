package dsim.trace;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import dsim.actor.NamedMessage;
import dsim.actor.Wrapper;
import java.util.stream.Stream;

/// The types of messages in reports, counts and faults. Of a [Wrapper], it is the type of its content.
public final class MessageTypes {

    private MessageTypes() {}

    /// The class that names the type of a message.
    public static Class<?> of(Object message) {
        return contentOf(message).getClass();
    }

    /// The content of a wrapper; any other message itself.
    public static Object contentOf(Object message) {
        return message instanceof Wrapper wrapper ? wrapper.content() : message;
    }

    public static String nameOf(Object message) {
        return contentOf(message) instanceof NamedMessage named
                ? named.type()
                : of(message).getSimpleName();
    }

    /// Whether messages can have other types than their [#names].
    public static boolean areOpen(Class<?> messages) {
        return records(messages)
                .anyMatch(type ->
                        NamedMessage.class.isAssignableFrom(type) || type == Object.class || type.isInterface());
    }

    /// The names of all types of messages.
    ///
    /// @param messages a record, or a sealed interface of records
    public static ImmutableSortedSet<String> names(Class<?> messages) {
        return records(messages)
                .map(Class::getSimpleName)
                .collect(ImmutableSortedSet.toImmutableSortedSet(String::compareTo));
    }

    private static Stream<Class<?>> records(Class<?> type) {
        if (type.isSealed()) {
            return ImmutableSet.copyOf(type.getPermittedSubclasses()).stream().flatMap(MessageTypes::records);
        } else if (Wrapper.class.isAssignableFrom(type)) {
            try {
                return records(type.getMethod("content").getReturnType());
            } catch (NoSuchMethodException e) {
                throw new AssertionError("a wrapper without content: " + type, e);
            }
        }
        return Stream.of(type);
    }
}
