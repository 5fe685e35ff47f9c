package dsim.scenarios.browser.compiler;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ListMultimap;
import dsim.actor.Actor;
import dsim.algorithm.Corrects;
import dsim.algorithm.Param;
import dsim.codec.Schema;
import dsim.scenarios.browser.jdk.HexFormat;
import dsim.scenarios.schema.ConfigSchema;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.commons.Remapper;

/// Writes subclasses of `GeneratedTypes`: what reflection finds about the records and sealed interfaces of algorithms,
/// and about the fields of actors. The first class lists the types that several algorithms share, and each further
/// class lists the types of one algorithm.
final class TypeTableWriter {

    private static final String BASE = HexFormat.class.getPackageName().replace('.', '/') + "/GeneratedTypes";
    private static final Type OBJECT = Type.getType(Object.class);

    /// Packages without messages, parameters and actors.
    private static final ImmutableSet<String> OTHERS = ImmutableSet.of(
            "java/",
            "javax/",
            "com/google/",
            "io/netty/",
            "org/",
            "dsim/document/",
            "dsim/live/",
            "dsim/reports/",
            "dsim/scenarios/",
            "dsim/sim/");

    private final List<Class<?>> types = new ArrayList<>();
    private final Map<Class<?>, Integer> indexes = new HashMap<>();
    private final List<String> descriptions = new ArrayList<>();

    /// Types of parameters, which may have a method `parse`.
    private final Set<Class<?>> parsed = new HashSet<>();

    /// The names of the classes of each algorithm.
    private final List<Set<String>> reachable;

    /// Record components and fields by subclass.
    private final ListMultimap<Integer, Object> parts = ArrayListMultimap.create();

    /// A table for some algorithms.
    ///
    /// @param reachable for each the names of all classes that its description refers to
    TypeTableWriter(ClassLoader loader, List<Set<String>> reachable) {
        this.reachable = reachable;
        reachable.stream()
                .flatMap(Set::stream)
                .distinct()
                .flatMap(name -> load(name, loader).stream())
                .filter(type -> ((type.isRecord() || type.isSealed()) && isUsable(type))
                        || (Actor.class.isAssignableFrom(type) && !type.isInterface()))
                .forEach(this::add);
        for (int i = 0; i < types.size(); i++) { // describing a type may add others
            descriptions.add(description(types.get(i)));
        }
    }

    /// A class; empty if it is missing, because the program does not need it.
    private static Optional<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name.replace('/', '.'), false, loader));
        } catch (ClassNotFoundException | LinkageError _) {
            return Optional.empty();
        }
    }

    /// The names of all classes that a class refers to, directly or not.
    static Set<String> reachable(ClassLoader loader, Class<?> from) throws IOException {
        Set<String> found = new LinkedHashSet<>();
        Deque<String> open = new ArrayDeque<>();
        Remapper collector = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String name) {
                boolean isLive = name.contains("/Live"); // of a live mode, which pages do not have
                if (!isLive && OTHERS.stream().noneMatch(name::startsWith) && found.add(name)) {
                    open.add(name);
                }
                return name;
            }
        };
        collector.map(Type.getInternalName(from));
        while (!open.isEmpty()) {
            try (InputStream file = loader.getResourceAsStream(open.remove() + ".class")) {
                if (file != null) {
                    new ClassReader(file).accept(new ClassRemapper(new ClassWriter(0), collector), 0);
                }
            }
        }
        return found;
    }

    /// Whether a type can serve as a message, a timer, an observation or a set of parameters.
    private static boolean isUsable(Class<?> type) {
        return isAccepted(type, Schema::of)
                || (type.isRecord() && isAccepted(type, each -> ConfigSchema.of(each.asSubclass(Record.class))));
    }

    private static boolean isAccepted(Class<?> type, Consumer<Class<?>> use) {
        try {
            use.accept(type);
            return true;
        } catch (IllegalArgumentException | LinkageError _) {
            return false;
        }
    }

    /// The number of the subclass that has a type.
    private int owner(Class<?> type) {
        int[] users = IntStream.range(0, reachable.size())
                .filter(i -> reachable.get(i).contains(Type.getInternalName(type)))
                .toArray();
        return users.length == 1 ? users[0] + 1 : 0;
    }

    private int add(Class<?> type) {
        return indexes.computeIfAbsent(type, _ -> {
            types.add(type);
            return types.size() - 1;
        });
    }

    // ---- descriptions, which TypeTable reads

    private String description(Class<?> type) {
        if (type.isSealed()) {
            return Arrays.stream(type.getPermittedSubclasses())
                    .map(each -> String.valueOf(add(each)))
                    .collect(Collectors.joining("\u0001"));
        } else if (type.isRecord()) {
            return Arrays.stream(type.getRecordComponents())
                    .map(this::description)
                    .collect(Collectors.joining("\u0001"));
        }
        return isState(type)
                ? fields(type)
                        .map(field -> part(type, field.getName(), field, "0"))
                        .collect(Collectors.joining("\u0001"))
                : "";
    }

    private String part(Class<?> owner, String name, Object part, String type) {
        List<Object> others = parts.get(owner(owner));
        others.add(part);
        return name + "\u0002" + type + "\u0002" + (others.size() - 1);
    }

    private String description(RecordComponent component) {
        String part = part(
                component.getDeclaringRecord(), component.getName(), component, reference(component.getGenericType()));
        Param param = component.getAnnotation(Param.class);
        if (param == null) {
            Corrects correction = component.getAnnotation(Corrects.class);
            return correction == null ? part : part + "\u0002" + correction.revision();
        }
        collectParsed(component.getGenericType());
        return String.join(
                "\u0002",
                part,
                param.value(),
                param.byDefault(),
                param.min(),
                param.max(),
                param.absent(),
                param.unit().name(),
                String.valueOf(param.shared()));
    }

    private void collectParsed(java.lang.reflect.Type type) {
        if (type instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(this::collectParsed);
        } else if (type instanceof Class<?> plain) {
            parsed.add(plain);
        }
    }

    private String reference(java.lang.reflect.Type type) {
        if (type instanceof ParameterizedType generic) {
            return reference(generic.getRawType())
                    + Arrays.stream(generic.getActualTypeArguments())
                            .map(this::reference)
                            .collect(Collectors.joining(",", "<", ">"));
        }
        return String.valueOf(add(type instanceof Class<?> plain ? plain : Object.class)); // nothing reads variables
    }

    // ---- the fields of actors and of their parts

    private static boolean isState(Class<?> type) {
        return !type.isInterface()
                && !Enum.class.isAssignableFrom(type) // isEnum() is false for a constant with a body
                && !type.isPrimitive()
                && !type.isArray()
                && OTHERS.stream().noneMatch(Type.getInternalName(type)::startsWith);
    }

    /// The fields that can change, including inherited fields.
    private Stream<Field> fields(Class<?> type) {
        return type == Object.class
                ? Stream.of()
                : Stream.concat(
                        fields(type.getSuperclass()),
                        Arrays.stream(type.getDeclaredFields()).filter(this::isVariable));
    }

    private boolean isVariable(Field field) {
        Class<?> type = field.getType();
        if (Modifier.isStatic(field.getModifiers()) || field.isSynthetic()) {
            return false;
        } else if (!type.isRecord() && isState(type)) {
            add(type);
            return true;
        }
        return !Modifier.isFinal(field.getModifiers())
                || type == BitSet.class
                || type.isArray()
                || ((Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))
                        && !ImmutableCollection.class.isAssignableFrom(type)
                        && !ImmutableMap.class.isAssignableFrom(type));
    }

    // ---- code

    /// The internal name of a subclass.
    static String name(int subclass) {
        return BASE + subclass;
    }

    byte[] write(int subclass) {
        List<Integer> own = IntStream.range(0, types.size())
                .filter(i -> owner(types.get(i)) == subclass)
                .boxed()
                .toList();
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V1_6, Opcodes.ACC_PUBLIC, name(subclass), null, BASE, null);
        GeneratorAdapter constructor = method(writer, "void <init>()");
        constructor.loadThis();
        constructor.invokeConstructor(Type.getObjectType(BASE), Method.getMethod("void <init>()"));
        constructor.returnValue();
        constructor.endMethod();
        array(writer, "Class[] types()", Type.getType(Class.class), own, (code, i) -> literal(code, types.get(i)));
        array(writer, "int[] numbers()", Type.INT_TYPE, own, GeneratorAdapter::push);
        array(
                writer,
                "String[] descriptions()",
                Type.getType(String.class),
                own,
                (code, i) -> code.push(descriptions.get(i)));
        cases(writer, "Object get(int, Object)", parts.get(subclass), TypeTableWriter::get);
        cases(writer, "Object create(int, Object[])", own, (code, i) -> create(code, types.get(i)));
        cases(writer, "Object parse(int, String)", own, (code, i) -> parse(code, types.get(i)));
        writer.visitEnd();
        return writer.toByteArray();
    }

    private static void literal(GeneratorAdapter code, Class<?> type) {
        if (type.isPrimitive()) {
            code.push(Type.getType(type));
        } else {
            code.visitLdcInsn(Type.getType(type));
        }
    }

    private static <T> void array(
            ClassWriter writer, String method, Type element, List<T> items, BiConsumer<GeneratorAdapter, T> item) {
        GeneratorAdapter code = method(writer, method);
        code.push(items.size());
        code.newArray(element);
        for (int i = 0; i < items.size(); i++) {
            code.dup();
            code.push(i);
            item.accept(code, items.get(i));
            code.arrayStore(element);
        }
        code.returnValue();
        code.endMethod();
    }

    /// A method that switches on its first argument.
    private static <T> void cases(
            ClassWriter writer, String method, List<T> items, BiConsumer<GeneratorAdapter, T> item) {
        GeneratorAdapter code = method(writer, method);
        Label[] labels = Stream.generate(Label::new).limit(items.size()).toArray(Label[]::new);
        Label otherwise = new Label();
        code.loadArg(0);
        code.visitTableSwitchInsn(0, items.size() - 1, otherwise, labels);
        for (int i = 0; i < items.size(); i++) {
            code.mark(labels[i]);
            item.accept(code, items.get(i));
            code.returnValue();
        }
        code.mark(otherwise);
        fail(code);
        code.endMethod();
    }

    private static GeneratorAdapter method(ClassWriter writer, String declaration) {
        Method method = Method.getMethod(declaration);
        int access = Opcodes.ACC_PUBLIC;
        MethodVisitor visitor = writer.visitMethod(access, method.getName(), method.getDescriptor(), null, null);
        return new GeneratorAdapter(visitor, access, method.getName(), method.getDescriptor());
    }

    private static void fail(GeneratorAdapter code) {
        code.throwException(Type.getType(IllegalArgumentException.class), "unexpected type");
    }

    private static void get(GeneratorAdapter code, Object part) {
        code.loadArg(1);
        if (part instanceof RecordComponent component) {
            Type owner = Type.getType(component.getDeclaringRecord());
            code.checkCast(owner);
            code.invokeVirtual(owner, Method.getMethod(component.getAccessor()));
            code.valueOf(Type.getType(component.getType()));
        } else if (part instanceof Field field) {
            Type owner = Type.getType(field.getDeclaringClass());
            code.checkCast(owner);
            code.getField(owner, field.getName(), Type.getType(field.getType()));
            code.valueOf(Type.getType(field.getType()));
        }
    }

    private static void create(GeneratorAdapter code, Class<?> type) {
        if (!type.isRecord()) {
            fail(code);
            return;
        }
        Type[] parameters = Arrays.stream(type.getRecordComponents())
                .map(component -> Type.getType(component.getType()))
                .toArray(Type[]::new);
        code.newInstance(Type.getType(type));
        code.dup();
        for (int i = 0; i < parameters.length; i++) {
            code.loadArg(1);
            code.push(i);
            code.arrayLoad(OBJECT);
            code.unbox(parameters[i]);
        }
        code.invokeConstructor(Type.getType(type), new Method("<init>", Type.VOID_TYPE, parameters));
    }

    private void parse(GeneratorAdapter code, Class<?> type) {
        try {
            java.lang.reflect.Method parse = type.getMethod("parse", String.class);
            if (!parsed.contains(type) || !isState(type)) {
                throw new NoSuchMethodException();
            }
            code.loadArg(1);
            code.invokeStatic(Type.getType(type), Method.getMethod(parse));
        } catch (NoSuchMethodException _) {
            fail(code);
        }
    }
}
