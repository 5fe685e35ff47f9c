package dsim.node.net;

import dsim.node.Channel;
import dsim.node.Reports;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The description of a message for dsim's reports. It is found without running any code of the program.
 *
 * <p>In the text of a message, objects that are nested three or more levels deep, and most classes of the JDK, appear only with their class
 * name.
 */
final class Description {

    /** The type of the answer to a remote call. */
    static final String RETURN = "Return";

    /** The bytes by which dsim recognizes the message. */
    private static final int PREFIX_BYTES = 4096;

    private static final int TEXT_MAX = 2000;
    private static final int DEPTH_MAX = 2;

    private final String type;
    private final String text;

    /** The names of the classes that the text shows in place of their objects. */
    private final List<String> placeholders = new ArrayList<>();

    /** With an empty type, dsim looks for one in the text. */
    Description(String type, String text) {
        this.type = type;
        this.text = text;
    }

    private Description(String type, String prefix, @Nullable Object value) {
        this.type = type;
        this.text = prefix + show(value, 0);
    }

    private Description(String method, List<?> arguments) {
        this.type = method;
        this.text = method + showAll(arguments, "(", ")", 1);
    }

    /** The type is the class of the object, and the text has its fields. Texts and collections of the JDK are just shown. */
    static Description of(@Nullable Object object) {
        if (object instanceof String text) {
            return new Description("", text);
        }
        if (object == null || object instanceof Enum || object instanceof Map || object instanceof Collection) {
            return new Description("", "", object);
        }
        return new Description(
                object.getClass().isArray() ? "Array" : object.getClass().getSimpleName(), "", object);
    }

    /** A call of a remote method. */
    static Description ofCall(String method, Object @Nullable [] arguments) {
        return new Description(method, arguments == null ? List.of() : Arrays.asList(arguments));
    }

    /** The answer to a remote call. */
    static Description ofResult(@Nullable Object value) {
        return new Description(RETURN, "returns ", value);
    }

    boolean hasType(String other) {
        return type.equals(other);
    }

    /** Tells dsim that a message with these bytes is this one. */
    void report(byte[] bytes) {
        List<String> words = new ArrayList<>();
        words.add(Channel.encode(Arrays.copyOf(bytes, Math.min(bytes.length, PREFIX_BYTES))));
        words.add(Channel.encode(type));
        words.add(Reports.portable(text));
        for (String placeholder : placeholders) {
            words.add(Channel.encode(placeholder));
        }
        Channel.send("describe", words.toArray());
    }

    private String show(@Nullable Object value, int depth) {
        if (value instanceof String text) {
            return '"' + text.substring(0, Math.min(text.length(), TEXT_MAX)) + '"';
        } else if (value instanceof Enum<?> constant) {
            return constant.name();
        } else if (value == null || isBoxed(value)) {
            return String.valueOf(value);
        }
        Class<?> type = value.getClass();
        if (depth >= DEPTH_MAX) {
            return placeholder(type);
        } else if (value instanceof Object[] array) {
            return showAll(Arrays.asList(array), "[", "]", depth + 1);
        } else if (!type.getModule().isNamed()) {
            return type.getSimpleName() + showFields(value, depth + 1);
        } else if (type == ArrayList.class || type == LinkedList.class) {
            return showAll(Arrays.asList(((List<?>) value).toArray()), "[", "]", depth + 1);
        } else if (type == HashMap.class || type == LinkedHashMap.class || type == TreeMap.class) {
            return showEntries((Map<?, ?>) value, depth + 1);
        }
        return placeholder(type);
    }

    private String placeholder(Class<?> omitted) {
        String name = omitted.getSimpleName();
        if (!name.isEmpty() && !placeholders.contains(name)) {
            placeholders.add(name);
        }
        return name;
    }

    private static boolean isBoxed(Object value) {
        return value.getClass().getPackageName().equals("java.lang")
                && (value instanceof Number || value instanceof Boolean || value instanceof Character);
    }

    private String showAll(List<?> values, String open, String close, int depth) {
        StringJoiner text = new StringJoiner(", ", open, close);
        for (int i = 0; i < values.size() && text.length() < TEXT_MAX; i++) {
            text.add(show(values.get(i), depth));
        }
        return text.toString();
    }

    private String showEntries(Map<?, ?> map, int depth) {
        StringJoiner text = new StringJoiner(", ", "{", "}");
        for (Iterator<? extends Map.Entry<?, ?>> entries = map.entrySet().iterator();
                entries.hasNext() && text.length() < TEXT_MAX; ) {
            Map.Entry<?, ?> entry = entries.next();
            text.add(show(entry.getKey(), depth) + ": " + show(entry.getValue(), depth));
        }
        return text.toString();
    }

    /** The fields that serialization writes by default. */
    private String showFields(Object object, int depth) {
        StringJoiner text = new StringJoiner(", ", "(", ")");
        try {
            for (Class<?> type = object.getClass(); !type.getModule().isNamed(); type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0 && !field.isSynthetic()) {
                        field.setAccessible(true);
                        text.add(field.getName() + "=" + show(field.get(object), depth));
                    }
                }
            }
        } catch (IllegalAccessException | LinkageError e) {
            text.add("...");
        }
        return text.toString();
    }
}
