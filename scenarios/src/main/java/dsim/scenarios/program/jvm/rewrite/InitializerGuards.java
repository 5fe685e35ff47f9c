package dsim.scenarios.program.jvm.rewrite;

import dsim.node.Initializers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Makes the classes of a program call {@link Initializers}. */
final class InitializerGuards {

    private static final String INITIALIZER = "<clinit>";

    private final ClassLoader classes;
    private final Map<String, Boolean> hasInitializer = new HashMap<>();

    /** The loader serves to read the classes. */
    InitializerGuards(ClassLoader classes) {
        this.classes = classes;
    }

    void insert(ClassNode type, MethodNode method) {
        for (AbstractInsnNode at : method.instructions.toArray()) {
            String needed = neededBy(at);
            boolean isInitialized = needed.equals(type.name) && Code.isStatic(method);
            if (!needed.isEmpty() && !isInitialized && hasInitializer.computeIfAbsent(needed, this::hasInitializer)) {
                InsnList guard = call("await", needed);
                if (at.getOpcode() == Opcodes.NEW) {
                    guardCreation(method, at, guard);
                } else {
                    method.instructions.insertBefore(at, guard);
                }
            }
        }
        if (method.name.equals(INITIALIZER)) {
            VirtualMonitors.enclose(
                    type,
                    method,
                    call("enter", type.name),
                    () -> Code.of(Code.call(Initializers.class, "exit", "()V")));
        }
    }

    /** The class that an instruction initializes; empty if there is none. */
    private static String neededBy(AbstractInsnNode at) {
        return switch (at.getOpcode()) {
            case Opcodes.GETSTATIC, Opcodes.PUTSTATIC -> ((FieldInsnNode) at).owner;
            case Opcodes.INVOKESTATIC -> ((MethodInsnNode) at).owner;
            case Opcodes.NEW -> ((TypeInsnNode) at).desc;
            default -> "";
        };
    }

    /** Frames name an object under construction by the label before its instruction, so they get a new one behind the guard. */
    private static void guardCreation(MethodNode method, AbstractInsnNode creation, InsnList guard) {
        Set<Object> labels = new HashSet<>();
        for (AbstractInsnNode at = creation.getPrevious(); at != null && at.getOpcode() < 0; at = at.getPrevious()) {
            labels.add(at);
        }
        LabelNode moved = new LabelNode();
        guard.add(moved);
        method.instructions.insertBefore(creation, guard);
        for (AbstractInsnNode at : method.instructions) {
            if (at instanceof FrameNode frame) {
                Stream.of(frame.stack, frame.local)
                        .filter(Objects::nonNull)
                        .forEach(types -> types.replaceAll(each -> labels.contains(each) ? moved : each));
            }
        }
    }

    private boolean hasInitializer(String name) {
        return !name.matches("(java|javax|jdk|sun|dsim/node)/.*")
                && ClassFiles.read(classes, name).stream()
                        .flatMap(type -> type.methods.stream())
                        .anyMatch(method -> method.name.equals(INITIALIZER));
    }

    /** No program has this text for a monitor of its own. */
    private static InsnList call(String method, String className) {
        return Code.of(
                new LdcInsnNode(className + "." + INITIALIZER),
                Code.call(Initializers.class, method, "(Ljava/lang/String;)V"));
    }
}
