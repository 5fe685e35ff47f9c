package dsim.scenarios.nodefile;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/// Decides whether the value of a static field can change. All nodes and all runs share that value.
///
/// A value is constant if its type allows no change, if it is an unchangeable copy of such values, or if its
/// initializer creates nothing that can change.
final class Constants {

    /// The library's types whose objects cannot change.
    private static final Pattern CONSTANT_TYPE = Pattern.compile("java/lang/(String|Integer|Long|Double|Float|Short"
            + "|Byte|Character|Boolean|Class)|java/(time|math)/.*|java/util/(regex/Pattern|Comparator|Locale"
            + "|logging/Logger)|dsim/actor/(Address|ByteString)");

    /// The calls that return a container that cannot change, or a step on the way to such a container.
    private static final Pattern CONSTANT_FACTORY = Pattern.compile(
            "java/util/((List|Set|Map|Optional)"
                    + "\\.(of\\w*|copyOf|empty|entry|stream)|Collections\\.(empty|singleton|nCopies)\\w*"
                    + "|function/.*|stream/\\w+\\.(?!collect|toArray|iterator|spliterator)\\w+)|com/google/common/collect/Immutable.*");

    /// The calls that return an unchangeable copy, whatever their argument is.
    private static final Pattern COPY =
            Pattern.compile("java/util/((List|Set|Map)\\.(of|copyOf)|stream/Stream\\.toList)");

    /// The class names in a generic signature.
    private static final Pattern NAMED_CLASS = Pattern.compile("L[^<;]+");

    private final ImmutableMap<String, ClassNode> classes;

    /// The fields that get a value outside of the constructors of their own class.
    private final ImmutableSet<FieldNode> changing;

    /// Examines the classes of a file, which are given by their internal names.
    Constants(ImmutableMap<String, ClassNode> classes) {
        this.classes = classes;
        this.changing = classes.values().stream()
                .flatMap(type -> type.methods.stream().flatMap(method -> changedIn(type, method)))
                .collect(ImmutableSet.toImmutableSet());
    }

    private Stream<FieldNode> changedIn(ClassNode type, MethodNode method) {
        return Stream.of(method.instructions.toArray())
                .filter(instruction -> instruction.getOpcode() == Opcodes.PUTFIELD)
                .flatMap(instruction -> fieldOf((FieldInsnNode) instruction).stream())
                .filter(field -> !(method.name.equals("<init>") && type.fields.contains(field)));
    }

    /// The declaration of a field, which may be inherited; empty if it is not in the file.
    private Optional<FieldNode> fieldOf(FieldInsnNode access) {
        return Stream.iterate(classes.get(access.owner), Objects::nonNull, type -> classes.get(type.superName))
                .flatMap(type -> type.fields.stream())
                .filter(field -> field.name.equals(access.name))
                .findFirst();
    }

    /// Whether an assignment in a static initializer stores a constant.
    boolean isConstant(FieldInsnNode assignment) {
        List<AbstractInsnNode> initializer = new ArrayList<>();
        for (AbstractInsnNode each = assignment.getPrevious();
                each != null && each.getOpcode() != Opcodes.PUTSTATIC;
                each = each.getPrevious()) {
            initializer.add(each);
        }
        boolean usesVariable = initializer.stream().anyMatch(each -> each.getOpcode() == Opcodes.ALOAD);
        return isConstant(Type.getType(assignment.desc), new HashSet<>())
                || (endsWithCopy(initializer) && hasConstantElements(assignment))
                || (!usesVariable && createsOnlyConstants(initializer, new HashSet<>()));
    }

    private static boolean endsWithCopy(List<AbstractInsnNode> lastFirst) {
        return lastFirst.stream()
                                .filter(each -> each.getOpcode() >= 0)
                                .findFirst()
                                .orElse(null)
                        instanceof MethodInsnNode call
                && COPY.matcher(call.owner + "." + call.name).matches();
    }

    /// Whether a field has type arguments, and all of them are constant types.
    private boolean hasConstantElements(FieldInsnNode assignment) {
        return fieldOf(assignment)
                .map(field -> field.signature)
                .filter(signature -> !signature.contains("["))
                .filter(signature -> NAMED_CLASS
                        .matcher(signature)
                        .results()
                        .skip(1)
                        .allMatch(argument -> isConstant(Type.getType(argument.group() + ";"), new HashSet<>())))
                .isPresent();
    }

    /// Whether no object of a type can change.
    private boolean isConstant(Type type, Set<Type> seen) {
        if (type.getSort() < Type.ARRAY
                || CONSTANT_TYPE.matcher(type.getInternalName()).matches()
                || !seen.add(type)) {
            return true;
        }
        ClassNode own = classes.get(type.getInternalName());
        return own != null
                && fields(own).allMatch(field -> isFixed(field) && isConstant(Type.getType(field.desc), seen))
                && (own.superName.startsWith("java/lang/") || isConstant(Type.getObjectType(own.superName), seen))
                && classes.values().stream()
                        .filter(other -> other.superName.equals(own.name) || other.interfaces.contains(own.name))
                        .allMatch(subtype -> isConstant(Type.getObjectType(subtype.name), seen));
    }

    private static Stream<FieldNode> fields(ClassNode type) {
        return type.fields.stream().filter(field -> (field.access & Opcodes.ACC_STATIC) == 0);
    }

    private boolean isFixed(FieldNode field) {
        return (field.access & Opcodes.ACC_FINAL) != 0 || !changing.contains(field);
    }

    private boolean createsOnlyConstants(List<AbstractInsnNode> code, Set<String> seen) {
        // The compiler passes many arguments of List.of in an array.
        boolean mayPackArguments =
                code.stream().anyMatch(each -> each instanceof MethodInsnNode call && isFactory(call));
        return code.stream().allMatch(instruction -> switch (instruction) {
            case MethodInsnNode call -> isFactory(call) || isConstant(Type.getReturnType(call.desc), new HashSet<>());
            case TypeInsnNode creation when creation.getOpcode() == Opcodes.NEW -> createsConstant(creation.desc, seen);
            default ->
                switch (instruction.getOpcode()) {
                    case Opcodes.NEWARRAY, Opcodes.MULTIANEWARRAY -> false;
                    case Opcodes.ANEWARRAY -> mayPackArguments;
                    default -> true;
                };
        });
    }

    private static boolean isFactory(MethodInsnNode call) {
        return CONSTANT_FACTORY.matcher(call.owner + "." + call.name).matches();
    }

    /// Whether a new object of a class is constant if the arguments of its constructor are.
    private boolean createsConstant(String name, Set<String> seen) {
        ClassNode own = classes.get(name);
        if (own == null) {
            return name.matches("java/lang/(Object|Record|Enum)")
                    || CONSTANT_TYPE.matcher(name).matches();
        }
        return !seen.add(name)
                || (fields(own).allMatch(this::isFixed)
                        && createsConstant(own.superName, seen)
                        && own.methods.stream()
                                .filter(method -> method.name.equals("<init>"))
                                .allMatch(
                                        method -> createsOnlyConstants(List.of(method.instructions.toArray()), seen)));
    }
}
