package dsim.scenarios.program.jvm.rewrite;

import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.SerialVersionUIDAdder;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/// The default `serialVersionUID` depends on which methods are synchronized, and rewritten ones are not.
final class SerialVersions {

    private SerialVersions() {}

    /// Lets a class declare the number that it has before it is rewritten, if that would change.
    static void keep(ClassNode type, ClassLoader classes) {
        boolean isSynchronized = type.methods.stream().anyMatch(each -> (each.access & Opcodes.ACC_SYNCHRONIZED) != 0);
        if (isSynchronized && !"java/lang/Record".equals(type.superName) && maySerialize(type, classes)) {
            type.accept(new SerialVersionUIDAdder(Opcodes.ASM9, null) {
                @Override
                protected void addSVUID(long number) {
                    int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_FINAL | Opcodes.ACC_SYNTHETIC;
                    type.fields.add(new FieldNode(access, "serialVersionUID", "J", null, number));
                }
            });
        }
    }

    private static boolean maySerialize(ClassNode type, ClassLoader classes) {
        return Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream())
                .anyMatch(name -> name.equals("java/io/Serializable")
                        || ClassFiles.read(classes, name)
                                .map(parent -> maySerialize(parent, classes))
                                .orElse(true));
    }
}
