package dsim.scenarios.program.jvm.rewrite;

import static com.google.common.base.Preconditions.checkArgument;

import dsim.node.Behaviour;
import dsim.node.BusyLoops;
import dsim.node.Hook;
import dsim.node.Memory;
import dsim.node.Switches;
import dsim.scenarios.program.ProgramSettings.Edition;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/// Rewrites the classes of a program and of its libraries. They get the same changes as the JDK's classes; in addition,
/// loops are counted and threads can be stopped.
public final class ProgramRewriter {

    private final Rules rules;
    private final Edition edition;
    private final ClassLoader classes;
    private final InitializerGuards initializers;

    /// The loader serves to read the superclasses.
    public ProgramRewriter(ClassLoader classes, Edition edition) throws IOException {
        this.rules = RuntimeClasses.rules(edition);
        this.edition = edition;
        this.classes = classes;
        this.initializers = new InitializerGuards(classes, edition.has(Behaviour.GUARDED_LIBRARY_INITIALIZERS));
    }

    /// Rewrites a class.
    ///
    /// @param isOwn whether it is the user's, and not of a library
    /// @throws IllegalArgumentException if the bytes are no class file that ASM knows
    public byte[] rewrite(byte[] bytes, boolean isOwn) {
        Set<String> tooLarge = new HashSet<>();
        while (true) {
            try {
                return rewrite(bytes, isOwn, tooLarge);
            } catch (MethodTooLargeException e) {
                checkArgument(
                        tooLarge.add(e.getMethodName() + e.getDescriptor()),
                        "the method %s is too large",
                        e.getMethodName());
            }
        }
    }

    private byte[] rewrite(byte[] bytes, boolean isOwn, Set<String> tooLarge) {
        ClassNode type = new ClassNode();
        new ClassReader(bytes).accept(type, 0);
        if (edition.has(Behaviour.KEPT_SERIAL_VERSIONS)) {
            SerialVersions.keep(type, classes);
        }
        if (edition.has(Behaviour.GUARDED_LIBRARY_INITIALIZERS)) {
            initializers.bridgeReferences(type);
        }
        HookInserter hooks = new HookInserter(rules, type, Hook.PROGRAMS, classes);
        for (MethodNode method : type.methods) {
            Map<LabelNode, Integer> loops = loops(method.instructions, isOwn);
            boolean hasRoom = !tooLarge.contains(method.name + method.desc);
            if (isOwn && hasRoom) {
                markPlaces(type, method);
            }
            if ((isOwn || edition.has(Behaviour.GUARDED_LIBRARY_INITIALIZERS)) && hasRoom) {
                initializers.insert(type, method);
            }
            if (edition.has(Behaviour.SEEDED_IDENTITY_HASHES)) {
                IdentityHashes.insert(method);
            }
            if (edition.has(Behaviour.HEAP_LIMIT)
                    && isOwn
                    && method.name.equals("main")
                    && method.instructions.size() > 0) {
                watchMemory(type, method);
            }
            loops.forEach((head, work) -> charge(method.instructions, head, work));
            hooks.atCalls(method);
            VirtualMonitors.insert(type, method);
            hooks.atMethod(method);
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    /// The reflection that calls `main` needs memory to pass an `OutOfMemoryError` on.
    private static void watchMemory(ClassNode type, MethodNode method) {
        VirtualMonitors.enclose(type, method, Code.of(Code.call(Memory.class, "takeReserve", "()V")), InsnList::new);
        method.instructions.insertBefore(
                method.instructions.getLast(),
                Code.of(
                        new InsnNode(Opcodes.DUP),
                        Code.call(Memory.class, "beforeReporting", "(Ljava/lang/Throwable;)V")));
    }

    /// The head of each loop, with the work of a round.
    private static Map<LabelNode, Integer> loops(InsnList code, boolean isOwn) {
        Map<LabelNode, Integer> heads = new LinkedHashMap<>();
        for (AbstractInsnNode at : code) {
            if (at instanceof JumpInsnNode jump && code.indexOf(jump.label) < code.indexOf(jump)) {
                heads.merge(
                        jump.label,
                        isOwn && !advances(jump) ? BusyLoops.WHILE_WORK : BusyLoops.COUNTING_WORK,
                        Math::max);
            }
        }
        return heads;
    }

    /// Whether a loop iterates, or ends its rounds with a step such as `i++` or `i += n`.
    private static boolean advances(JumpInsnNode back) {
        for (AbstractInsnNode at = back.label; !(at instanceof JumpInsnNode); at = at.getNext()) {
            if (at instanceof MethodInsnNode call
                    && call.name.equals("hasNext")
                    && !call.owner.equals("java/util/Scanner")) {
                return true;
            }
        }
        AbstractInsnNode last = back.getPrevious();
        boolean stores = last.getOpcode() == Opcodes.ISTORE || last.getOpcode() == Opcodes.LSTORE;
        int before = stores ? last.getPrevious().getOpcode() : Opcodes.NOP;
        return last.getOpcode() == Opcodes.IINC || (before >= Opcodes.IADD && before <= Opcodes.LDIV);
    }

    /// At the head: before a conditional jump, a thread would nap between a test and the act that depends on it.
    private static void charge(InsnList code, LabelNode head, int work) {
        AbstractInsnNode first = head;
        while (first.getOpcode() < 0
                || first.getOpcode() == Opcodes.NEW) { // frames name an instruction NEW by its label
            first = first.getNext();
        }
        code.insertBefore(first, Code.of(new LdcInsnNode(work), Code.call(BusyLoops.class, "onRound", "(I)V")));
    }

    private static void markPlaces(ClassNode type, MethodNode method) {
        int key = (type.name + "." + method.name + method.desc).hashCode() * 1009;
        int line = 0;
        for (AbstractInsnNode at : method.instructions.toArray()) {
            if (at instanceof LineNumberNode number) {
                line = number.line;
            } else if (line > 0 && isPlace(at)) {
                method.instructions.insertBefore(
                        at,
                        Code.of(
                                new LdcInsnNode(key++),
                                new LdcInsnNode(type.sourceFile + ":" + line),
                                Code.call(Switches.class, "onPlace", "(ILjava/lang/String;)V")));
            }
        }
    }

    /// Where another thread may come in between: before a store, a monitor, or a call that does not just build a value.
    private static boolean isPlace(AbstractInsnNode at) {
        int opcode = at.getOpcode();
        if (at instanceof MethodInsnNode call) {
            return opcode != Opcodes.INVOKESPECIAL
                    && !call.owner.matches("java/lang/(StringBuilder|String|Integer|Long|Math)");
        }
        return opcode == Opcodes.PUTFIELD
                || opcode == Opcodes.PUTSTATIC
                || opcode == Opcodes.MONITORENTER
                || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE);
    }
}
