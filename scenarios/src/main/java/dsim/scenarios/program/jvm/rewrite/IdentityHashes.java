package dsim.scenarios.program.jvm.rewrite;

import dsim.node.Identities;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/// Passes each hash that may be an identity hash through [Identities]. The JVM requires that the method itself stays
/// native.
final class IdentityHashes {

    private static final String OF_OBJECT = "(Ljava/lang/Object;)I";

    private IdentityHashes() {}

    /// Returns whether the method has changed.
    static boolean insert(MethodNode method) {
        boolean hasAny = false;
        for (AbstractInsnNode at : method.instructions.toArray()) {
            if (at instanceof MethodInsnNode call && isHash(call.owner, call.name, call.desc)) {
                method.instructions.insertBefore(call, new InsnNode(Opcodes.DUP));
                method.instructions.insert(call, Code.call(Identities.class, "resolve", "(Ljava/lang/Object;I)I"));
                hasAny = true;
            } else if (at instanceof InvokeDynamicInsnNode lambda
                    && lambda.bsm.getName().equals("metafactory")
                    && lambda.bsmArgs[1] instanceof Handle to
                    && isHash(to.getOwner(), to.getName(), to.getDesc())) {
                String name = to.getTag() == Opcodes.H_INVOKESTATIC ? "identityOf" : "hashOf";
                HookInserter.redirect(lambda, Code.call(Identities.class, name, OF_OBJECT));
                hasAny = true;
            }
        }
        return hasAny;
    }

    private static boolean isHash(String owner, String name, String descriptor) {
        return name.equals("hashCode")
                ? descriptor.equals("()I") && !owner.equals("java/lang/String")
                : name.equals("identityHashCode") && owner.equals("java/lang/System");
    }
}
