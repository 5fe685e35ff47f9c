package dsim.scenarios.program.jvm.rewrite;

import dsim.node.Monitors;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/// Replaces the JVM's monitors with the runtime's own monitors.
final class VirtualMonitors {

    private VirtualMonitors() {}

    /// Returns whether the method has had any.
    static boolean insert(ClassNode type, MethodNode method) {
        boolean hasAny = false;
        for (AbstractInsnNode at : method.instructions.toArray()) {
            if (at.getOpcode() == Opcodes.MONITORENTER) {
                method.instructions.set(at, enter());
                hasAny = true;
            } else if (at.getOpcode() == Opcodes.MONITOREXIT) {
                method.instructions.insert(at, exit());
                method.instructions.set(at, new InsnNode(Opcodes.POP));
            }
        }
        if ((method.access & Opcodes.ACC_SYNCHRONIZED) != 0 && method.instructions.size() > 0) {
            method.access &= ~Opcodes.ACC_SYNCHRONIZED;
            AbstractInsnNode monitor = Code.isStatic(method)
                    ? new LdcInsnNode(Type.getObjectType(type.name))
                    : new VarInsnNode(Opcodes.ALOAD, 0);
            enclose(type, method, Code.of(monitor, enter()), () -> Code.of(exit()));
            return true;
        }
        return hasAny;
    }

    /// Puts code before the body of a method, and other code wherever it ends, also by an exception.
    static void enclose(ClassNode type, MethodNode method, InsnList prologue, Supplier<InsnList> epilogue) {
        LabelNode start = new LabelNode();
        LabelNode handler = new LabelNode();
        Code.beforeReturns(method, epilogue);
        int firstLine = Stream.of(method.instructions.toArray())
                .filter(LineNumberNode.class::isInstance)
                .mapToInt(at -> ((LineNumberNode) at).line)
                .findFirst()
                .orElse(0);
        LabelNode entry = new LabelNode();
        prologue.insert(Code.of(entry, new LineNumberNode(firstLine, entry)));
        prologue.add(start);
        method.instructions.insert(prologue);
        method.instructions.add(handler);
        if ((type.version & 0xffff) >= Opcodes.V1_6) {
            method.instructions.add(
                    new FrameNode(Opcodes.F_FULL, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"}));
        } else {
            type.version = Opcodes.V1_5; // the first with constants that name a class
        }
        method.instructions.add(epilogue.get());
        method.instructions.add(new InsnNode(Opcodes.ATHROW));
        method.tryCatchBlocks.add(new TryCatchBlockNode(start, handler, handler, null));
    }

    private static MethodInsnNode enter() {
        return Code.call(Monitors.class, "enter", "(Ljava/lang/Object;)V");
    }

    private static MethodInsnNode exit() {
        return Code.call(Monitors.class, "exit", "()V");
    }
}
