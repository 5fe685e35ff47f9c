package dsim.scenarios.nodefile;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.algorithm.node.LoopGuard;
import dsim.algorithm.node.NodeOutput;
import dsim.algorithm.node.NodeValue;
import dsim.algorithm.node.OrderedCollections;
import java.lang.reflect.Modifier;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/// Changes a class of a user's file in four ways, before dsim loads it:
///
/// - Each loop, each lambda and each method that makes a call also calls the [LoopGuard].
/// - Hash sets and hash maps keep the order of insertion. Otherwise, their order would differ between processes if they
///   contain enums, or come from `Set.of`.
/// - Records and enums implement [NodeValue], so that they can contain collections, and reports can show their fields.
/// - It prints through [NodeOutput].
final class NodeRewriter {

    private static final String ORDERED = Type.getInternalName(OrderedCollections.class);
    private static final String OUTPUT = Type.getInternalName(NodeOutput.class);

    /// The names and types of the methods that [OrderedCollections] replaces.
    private static final ImmutableSet<String> REPLACED = Stream.of(OrderedCollections.class.getDeclaredMethods())
            .filter(method -> Modifier.isPublic(method.getModifiers()))
            .map(method -> method.getName() + Type.getMethodDescriptor(method))
            .collect(ImmutableSet.toImmutableSet());

    private static final ImmutableMap<String, String> FACTORIES =
            ImmutableMap.of("java/util/Set", "setOf", "java/util/Map", "mapOf");

    private NodeRewriter() {}

    /// The class to create instead of a class. Declared types stay, because libraries have them in their signatures.
    private static String linked(String type) {
        boolean isHashed = type.equals("java/util/HashSet") || type.equals("java/util/HashMap");
        return isHashed ? type.replace("Hash", "LinkedHash") : type;
    }

    static byte[] rewrite(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, 0);
        type.superName = linked(type.superName);
        if (type.superName.equals("java/lang/Record") || type.superName.equals("java/lang/Enum")) {
            String added = Type.getInternalName(NodeValue.class);
            type.interfaces.add(added);
            type.signature = type.signature == null ? null : type.signature + "L" + added + ";";
        }
        for (MethodNode method : type.methods) {
            guardLoops(method);
            replaceCalls(method.instructions);
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    private static void guardLoops(MethodNode method) {
        AbstractInsnNode[] code = method.instructions.toArray();
        Set<LabelNode> passed = new LinkedHashSet<>();
        for (AbstractInsnNode instruction : code) {
            if (instruction instanceof LabelNode label) {
                passed.add(label);
            } else if (instruction instanceof JumpInsnNode jump && passed.contains(jump.label)) {
                method.instructions.insertBefore(jump, guard());
            }
        }
        // A stream that calls a lambda may be endless, and a recursion may take years without a deep stack.
        if (method.name.startsWith("lambda$") || Stream.of(code).anyMatch(MethodInsnNode.class::isInstance)) {
            // The guard gets a label of its own, because stack frames may name the first instruction by its label.
            LabelNode start = new LabelNode();
            InsnList entry = new InsnList();
            entry.add(start);
            Stream.of(code)
                    .filter(LineNumberNode.class::isInstance)
                    .findFirst()
                    .ifPresent(first -> entry.add(new LineNumberNode(((LineNumberNode) first).line, start)));
            entry.add(guard());
            method.instructions.insert(entry);
        }
    }

    private static MethodInsnNode guard() {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, Type.getInternalName(LoopGuard.class), "round", "()V");
    }

    private static void replaceCalls(InsnList code) {
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction instanceof MethodInsnNode call) {
                if (isReplaced(call.owner, call.name, call.desc)) {
                    code.set(call, new MethodInsnNode(Opcodes.INVOKESTATIC, ORDERED, call.name, call.desc));
                } else if (prints(call.owner, call.name)) {
                    call.owner = OUTPUT;
                } else if (FACTORIES.containsKey(call.owner) && call.name.equals("of")) {
                    replaceFactory(code, call);
                } else if (call.name.equals("<init>")) {
                    call.owner = linked(call.owner);
                } else if (call.name.startsWith("newHash")
                        && !linked(call.owner).equals(call.owner)) {
                    call.owner = linked(call.owner);
                    call.name = call.name.replace("Hash", "LinkedHash");
                    call.desc = "(I)L" + call.owner + ";";
                }
            } else if (instruction instanceof FieldInsnNode field
                    && field.owner.equals("java/lang/System")
                    && !field.name.equals("in")) {
                code.insert(
                        field,
                        new MethodInsnNode(
                                Opcodes.INVOKESTATIC, OUTPUT, "insteadOf", "(" + field.desc + ")" + field.desc));
            } else if (instruction instanceof TypeInsnNode creation && creation.getOpcode() == Opcodes.NEW) {
                creation.desc = linked(creation.desc);
            } else if (instruction instanceof InvokeDynamicInsnNode reference) {
                for (int i = 0; i < reference.bsmArgs.length; i++) {
                    if (reference.bsmArgs[i] instanceof Handle target) {
                        reference.bsmArgs[i] = replaced(target);
                    }
                }
            }
        }
    }

    /// The target of a method reference, such as `HashSet::new`.
    private static Handle replaced(Handle to) {
        if (isReplaced(to.getOwner(), to.getName(), to.getDesc())) {
            return new Handle(to.getTag(), ORDERED, to.getName(), to.getDesc(), false);
        } else if (prints(to.getOwner(), to.getName())) {
            return new Handle(to.getTag(), OUTPUT, to.getName(), to.getDesc(), false);
        }
        return to.getName().equals("<init>")
                ? new Handle(to.getTag(), linked(to.getOwner()), to.getName(), to.getDesc(), false)
                : to;
    }

    private static boolean prints(String owner, String name) {
        return owner.equals("java/lang/IO") && name.startsWith("print");
    }

    private static boolean isReplaced(String owner, String name, String descriptor) {
        return (FACTORIES.containsKey(owner) || owner.equals("java/util/stream/Collectors"))
                && REPLACED.contains(name + descriptor);
    }

    /// `Set.of` and `Map.of` exist for up to twenty arguments. Their replacements take one array.
    private static void replaceFactory(InsnList code, MethodInsnNode call) {
        InsnList packed = new InsnList();
        if (!call.desc.startsWith("([")) {
            int count = Type.getArgumentCount(call.desc);
            packed.add(new IntInsnNode(Opcodes.BIPUSH, count));
            packed.add(new TypeInsnNode(Opcodes.ANEWARRAY, "java/lang/Object"));
            for (int i = count - 1; i >= 0; i--) { // from (argument, array) to (array)
                packed.add(new InsnNode(Opcodes.DUP_X1));
                packed.add(new InsnNode(Opcodes.SWAP));
                packed.add(new IntInsnNode(Opcodes.BIPUSH, i));
                packed.add(new InsnNode(Opcodes.SWAP));
                packed.add(new InsnNode(Opcodes.AASTORE));
            }
        }
        packed.add(new MethodInsnNode(
                Opcodes.INVOKESTATIC, ORDERED, FACTORIES.get(call.owner), "([Ljava/lang/Object;)L" + call.owner + ";"));
        code.insertBefore(call, packed);
        code.remove(call);
    }
}
