package dsim.trace;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import dsim.actor.Wrapper;
import java.util.stream.Stream;

/** The types of messages in reports, counts and faults. Of a {@link Wrapper}, it is the type of its content. */
public final class MessageTypes {

    private MessageTypes() {}

    /** The class that names the type of a message. */
    public static Class<?> of(Object message) {
        return message instanceof Wrapper wrapper ? wrapper.content().getClass() : message.getClass();
    }

    public static String nameOf(Object message) {
        return message instanceof Payload payload ? payload.type() : of(message).getSimpleName();
    }

    /**
     * The names of all types of messages.
     *
     * @param messages a record, or a sealed interface of records
     */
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
