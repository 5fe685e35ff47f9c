package dsim.scenarios.nodefile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.algorithm.Node;
import java.util.Map;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/// The compiled classes of a file with a [Node]. Nothing here loads or runs them.
final class NodeBytecode {

    /// Code by which the same seed would not give the same run.
    ///
    /// @param advice what is wrong, and what to write instead
    record Mistake(int line, String advice) {}

    /// A method that an instruction calls or refers to.
    record Call(String owner, String name, String descriptor) {

        static Stream<Call> in(AbstractInsnNode instruction) {
            return switch (instruction) {
                case MethodInsnNode call -> Stream.of(new Call(call.owner, call.name, call.desc));
                case InvokeDynamicInsnNode reference ->
                    Stream.of(reference.bsmArgs)
                            .filter(Handle.class::isInstance)
                            .map(Handle.class::cast)
                            .map(handle -> new Call(handle.getOwner(), handle.getName(), handle.getDesc()));
                default -> Stream.empty();
            };
        }
    }

    private final ImmutableMap<String, byte[]> compiled;

    /// The classes by their internal names.
    private final ImmutableMap<String, ClassNode> classes;

    /// Reads class files.
    ///
    /// @param compiled the class files under any keys, which [#guarded] keeps
    NodeBytecode(Map<String, byte[]> compiled) {
        this.compiled = ImmutableMap.copyOf(compiled);
        this.classes = compiled.values().stream()
                .map(NodeBytecode::read)
                .collect(ImmutableMap.toImmutableMap(type -> type.name, type -> type));
    }

    private static ClassNode read(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, ClassReader.SKIP_FRAMES);
        return type;
    }

    /// The mistakes in the order of their lines.
    ImmutableList<Mistake> mistakes() {
        return new NodeMistakes(classes).find();
    }

    /// The names of the methods that the file calls on a node.
    ImmutableSet<String> calls() {
        return classes.values().stream()
                .flatMap(type -> type.methods.stream())
                .flatMap(method -> Stream.of(method.instructions.toArray()))
                .flatMap(Call::in)
                .filter(this::isOfNode)
                .map(Call::name)
                .collect(ImmutableSet.toImmutableSet());
    }

    /// Whether a call reaches [Node], and no overload in the user's class.
    private boolean isOfNode(Call call) {
        String owner = call.owner();
        for (ClassNode type = classes.get(owner); type != null; type = classes.get(owner)) {
            if (type.methods.stream()
                    .anyMatch(method -> method.name.equals(call.name()) && method.desc.equals(call.descriptor()))) {
                return false;
            }
            owner = type.superName;
        }
        return owner.equals(Type.getInternalName(Node.class));
    }

    /// The classes in the form in which dsim loads them: see [NodeRewriter].
    ImmutableMap<String, byte[]> guarded() {
        return compiled.entrySet().stream()
                .collect(ImmutableMap.toImmutableMap(Map.Entry::getKey, each -> NodeRewriter.rewrite(each.getValue())));
    }
}
