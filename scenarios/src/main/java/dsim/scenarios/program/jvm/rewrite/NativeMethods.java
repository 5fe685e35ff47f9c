package dsim.scenarios.program.jvm.rewrite;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import dsim.node.Refusals;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;

/// Refuses the native methods for sockets, files and processes that are neither replaced nor listed as harmless.
final class NativeMethods {

    private static final Pattern GUARDED =
            Pattern.compile("(java/net|sun/net|jdk/net|sun/nio|java/io|java/lang/Process).*");

    /// The harmless native methods, such as `java/io/FileDescriptor.close`.
    private final Set<String> harmless = new HashSet<>();

    NativeMethods() throws IOException {
        for (String line :
                Resources.readLines(Resources.getResource(NativeMethods.class, "harmless-natives.txt"), UTF_8)) {
            List<String> words = Splitter.on(' ').splitToList(line);
            if (!line.startsWith("#")) {
                words.stream().skip(1).forEach(name -> harmless.add(words.getFirst() + "." + name));
            }
        }
    }

    /// Returns whether the method is refused now.
    boolean guard(ClassNode type, MethodNode method) {
        if ((method.access & Opcodes.ACC_NATIVE) == 0
                || !GUARDED.matcher(type.name).matches()) {
            return false;
        }
        String name = method.name.replaceFirst("[01]$", "");
        if (harmless.contains(type.name + "." + name) || harmless.contains("*." + name)) {
            return false;
        }
        Code.replaceBody(
                method,
                Code.of(
                        new LdcInsnNode("the system call behind " + type.name.replace('/', '.') + "." + name),
                        Code.call(Refusals.class, "nativeMethod", "(Ljava/lang/String;)Ljava/lang/Error;"),
                        new InsnNode(Opcodes.ATHROW)));
        return true;
    }
}
