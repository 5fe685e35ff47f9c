package dsim.scenarios.program.jvm.rewrite;

import dsim.node.Initializers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/// Makes the classes of a program call [Initializers].
final class InitializerGuards {

    private static final String INITIALIZER = "<clinit>";

    private final ClassLoader classes;
    private final boolean includesSuperclasses;
    private final Map<String, List<String>> initializers = new HashMap<>();

    /// The loader serves to read the classes.
    InitializerGuards(ClassLoader classes, boolean includesSuperclasses) {
        this.includesSuperclasses = includesSuperclasses;
        this.classes = classes;
    }

    /// The class of a lambda is not rewritten. So a reference such as `Worker::new` gets a method, which can have a
    /// guard.
    void bridgeReferences(ClassNode type) {
        for (MethodNode method : List.copyOf(type.methods)) {
            int line = 0;
            for (AbstractInsnNode at : method.instructions) {
                if (at instanceof LineNumberNode number) {
                    line = number.line;
                } else if (at instanceof InvokeDynamicInsnNode lambda
                        && lambda.bsm.getName().equals("metafactory")
                        && lambda.bsmArgs[1] instanceof Handle to
                        && (to.getTag() == Opcodes.H_INVOKESTATIC || to.getTag() == Opcodes.H_NEWINVOKESPECIAL)
                        && !to.getOwner().equals(type.name)
                        && !initializers
                                .computeIfAbsent(to.getOwner(), this::initializersOf)
                                .isEmpty()) {
                    lambda.bsmArgs[1] = addBridge(type, to, line);
                }
            }
        }
    }

    private static Handle addBridge(ClassNode type, Handle to, int line) {
        boolean creates = to.getTag() == Opcodes.H_NEWINVOKESPECIAL;
        Type owner = Type.getObjectType(to.getOwner());
        Method bridge = new Method(
                "lambda$reference$" + type.methods.size(),
                creates ? owner : Type.getReturnType(to.getDesc()),
                Type.getArgumentTypes(to.getDesc()));
        GeneratorAdapter code = new GeneratorAdapter(
                Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC, bridge, null, null, type);
        code.visitLineNumber(line, code.mark());
        if (creates) {
            code.newInstance(owner);
            code.dup();
        }
        code.loadArgs();
        code.visitMethodInsn(
                creates ? Opcodes.INVOKESPECIAL : Opcodes.INVOKESTATIC,
                to.getOwner(),
                to.getName(),
                to.getDesc(),
                to.isInterface());
        code.returnValue();
        code.visitMaxs(0, Type.getArgumentsAndReturnSizes(bridge.getDescriptor()) >> 2);
        boolean isInterface = (type.access & Opcodes.ACC_INTERFACE) != 0;
        return new Handle(Opcodes.H_INVOKESTATIC, type.name, bridge.getName(), bridge.getDescriptor(), isInterface);
    }

    void insert(ClassNode type, MethodNode method) {
        for (AbstractInsnNode at : method.instructions.toArray()) {
            String needed = neededBy(at);
            boolean isInitialized = needed.equals(type.name) && Code.isStatic(method);
            InsnList guard = new InsnList();
            if (!needed.isEmpty() && !isInitialized) {
                initializers
                        .computeIfAbsent(needed, this::initializersOf)
                        .forEach(name -> guard.add(call("await", name)));
            }
            if (guard.size() > 0) {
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

    /// The class that an instruction initializes; empty if there is none.
    private static String neededBy(AbstractInsnNode at) {
        return switch (at.getOpcode()) {
            case Opcodes.GETSTATIC, Opcodes.PUTSTATIC -> ((FieldInsnNode) at).owner;
            case Opcodes.INVOKESTATIC -> ((MethodInsnNode) at).owner;
            case Opcodes.NEW -> ((TypeInsnNode) at).desc;
            default -> "";
        };
    }

    /// Frames name an object under construction by the label before its instruction, so they get a new one behind the
    /// guard.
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

    /// The classes whose static initializers run when a class is initialized.
    private List<String> initializersOf(String name) {
        List<String> found = new ArrayList<>();
        Optional<ClassNode> type =
                name.matches("(java|javax|jdk|sun|dsim/node)/.*") ? Optional.empty() : ClassFiles.read(classes, name);
        if (type.stream().flatMap(each -> each.methods.stream()).anyMatch(each -> each.name.equals(INITIALIZER))) {
            found.add(name);
        }
        if (includesSuperclasses) {
            type.ifPresent(each -> found.addAll(initializersOf(each.superName)));
        }
        return found;
    }

    /// No program has this text for a monitor of its own.
    private static InsnList call(String method, String className) {
        return Code.of(
                new LdcInsnNode(className + "." + INITIALIZER),
                Code.call(Initializers.class, method, "(Ljava/lang/String;)V"));
    }
}
