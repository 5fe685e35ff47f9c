package dsim.scenarios.jvm.rewrite;

import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.Opcodes;
import org.junit.jupiter.params.ParameterizedTest;
import java.util.stream.Stream;
import dsim.node.Hook;
import static org.junit.jupiter.api.Assertions.assertEquals;

class RulesTest {

    @Hook(at = Hook.Place.BODY, of = "a/Socket.close|a/Base.close")
    public static int close(int descriptor) {
        return descriptor;
    }

    @ParameterizedTest
    @CsvSource({"a/Socket, (I)I, true", "a/Base, (IZ)I, true", "a/Other, (I)I, false", "a/Socket, (J)I, false", "a/Socket, ()I, false", "a/Socket, (I)V, false"})
    void countsARuleAsUsedOnlyIfNameAndTypesFit(String owner, String descriptor, boolean fits) throws NoSuchMethodException {
        Rules rules = new Rules(Stream.of(RulesTest.class.getMethod("close", int.class)));

        rules.find(Hook.Place.BODY, owner, new MethodInsnNode(Opcodes.INVOKESTATIC, owner, "close", descriptor));

        assertEquals(fits ? "[]" : "[a.Socket.close]", rules.unused().toString());
    }
}
