package dsim.scenarios.program.jvm.rewrite;

import dsim.node.Hook;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/// Applies the rules to the methods of one class.
final class HookInserter {

    private static final String THREAD = "java/lang/Thread";

    private final Rules rules;
    private final ClassNode type;
    private final String caller;
    private final ClassLoader classes;
    private boolean hasChanged;

    /// The caller is what [Hook#in] names the class. The loader serves to read the superclasses.
    HookInserter(Rules rules, ClassNode type, String caller, ClassLoader classes) {
        this.caller = caller;
        this.rules = rules;
        this.type = type;
        this.classes = classes;
    }

    boolean hasChanged() {
        return hasChanged;
    }

    private List<Rule> find(Hook.Place place, MethodInsnNode target) {
        List<Rule> found = rules.find(place, caller, target);
        hasChanged |= !found.isEmpty();
        return found;
    }

    private List<Rule> find(Hook.Place place, MethodNode method) {
        return find(
                place,
                new MethodInsnNode(
                        Code.isStatic(method) ? Opcodes.INVOKESTATIC : Opcodes.INVOKEVIRTUAL,
                        type.name,
                        method.name,
                        method.desc));
    }

    /// Applies the rules about the method itself. They enclose its monitor, so that has to be explicit by now.
    void atMethod(MethodNode method) {
        if (!rules.hasTarget(method.name) || (method.access & Opcodes.ACC_ABSTRACT) != 0) {
            return;
        }
        for (Rule rule : find(Hook.Place.BODY, method)) {
            InsnList body = callWithArguments(rule, method);
            body.add(new InsnNode(Type.getReturnType(method.desc).getOpcode(Opcodes.IRETURN)));
            Code.replaceBody(method, body);
        }
        if (method.instructions.size() > 0) {
            find(Hook.Place.RETURN, method)
                    .forEach(rule -> Code.beforeReturns(method, () -> callWithArguments(rule, method)));
            find(Hook.Place.ENTRY, method).forEach(rule -> method.instructions.insert(callWithArguments(rule, method)));
        }
    }

    private static InsnList callWithArguments(Rule rule, MethodNode method) {
        InsnList code = new InsnList();
        int slot = Code.isStatic(method) || rule.hook().withThis() ? 0 : 1;
        for (Type parameter : Type.getArgumentTypes(rule.method())) {
            code.add(new VarInsnNode(parameter.getOpcode(Opcodes.ILOAD), slot));
            slot += parameter.getSize();
        }
        code.add(rule.callFor(method.desc));
        return code;
    }

    /// Applies the rules about what the method calls, also through a reference such as `System::nanoTime`.
    void atCalls(MethodNode method) {
        for (AbstractInsnNode at : method.instructions.toArray()) {
            if (at instanceof MethodInsnNode call && rules.hasTarget(call.name)) {
                find(Hook.Place.ARGUMENT, call)
                        .forEach(rule ->
                                method.instructions.insertBefore(call, replaceArguments(rule, call, method.maxLocals)));
                find(Hook.Place.RESULT, call)
                        .forEach(rule -> method.instructions.insert(call, rule.callFor(call.desc)));
                replacement(call).ifPresent(hook -> method.instructions.set(call, hook));
            } else if (at instanceof InvokeDynamicInsnNode lambda
                    && lambda.bsm.getName().equals("metafactory")
                    && lambda.bsmArgs[1] instanceof Handle to) {
                int opcode = to.getTag() == Opcodes.H_INVOKESTATIC ? Opcodes.INVOKESTATIC : Opcodes.INVOKEVIRTUAL;
                replacement(new MethodInsnNode(opcode, to.getOwner(), to.getName(), to.getDesc()))
                        .ifPresent(hook -> redirect(lambda, hook));
            }
        }
    }

    /// Redirects a lambda to a hook. The captured values must have exactly the types that the hook takes.
    static void redirect(InvokeDynamicInsnNode lambda, MethodInsnNode hook) {
        lambda.bsmArgs[1] = new Handle(Opcodes.H_INVOKESTATIC, hook.owner, hook.name, hook.desc, false);
        Type[] captured = Arrays.copyOf(Type.getArgumentTypes(hook.desc), Type.getArgumentCount(lambda.desc));
        lambda.desc = Type.getMethodDescriptor(Type.getReturnType(lambda.desc), captured);
    }

    private Optional<MethodInsnNode> replacement(MethodInsnNode call) {
        if (call.getOpcode() == Opcodes.INVOKESPECIAL && call.name.equals("setLength")) {
            return Optional.empty(); // in place of super.setLength, the hook would call the overriding method again
        }
        boolean isOfThread = call.getOpcode() == Opcodes.INVOKESTATIC
                && rules.hasTarget(call.name)
                && inheritsFromThread(call.owner, call);
        MethodInsnNode declared =
                new MethodInsnNode(call.getOpcode(), isOfThread ? THREAD : call.owner, call.name, call.desc);
        return find(Hook.Place.CALL, declared).stream().findFirst().map(Rule::call);
    }

    /// In a subclass of `Thread`, the call `sleep(5)` names the subclass.
    private boolean inheritsFromThread(@Nullable String owner, MethodInsnNode call) {
        if (owner == null || owner.equals(THREAD) || !call.name.matches("sleep|yield|holdsLock")) {
            return THREAD.equals(owner);
        }
        return ClassFiles.read(classes, owner)
                .filter(found -> found.methods.stream()
                        .noneMatch(method -> method.name.equals(call.name) && method.desc.equals(call.desc)))
                .map(found -> inheritsFromThread(found.superName, call))
                .orElse(false);
    }

    /// Moves the arguments to new variables, and loads them again.
    private static InsnList replaceArguments(Rule rule, MethodInsnNode call, int firstFreeSlot) {
        InsnList code = new InsnList();
        int slot = firstFreeSlot;
        for (Type argument : Type.getArgumentTypes(call.desc)) {
            code.insert(new VarInsnNode(argument.getOpcode(Opcodes.ISTORE), slot));
            code.add(new VarInsnNode(argument.getOpcode(Opcodes.ILOAD), slot));
            if (rule.takes(0, argument)) {
                code.add(Code.of(rule.call(), new TypeInsnNode(Opcodes.CHECKCAST, argument.getInternalName())));
            }
            slot += argument.getSize();
        }
        return code;
    }
}
