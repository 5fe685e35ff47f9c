package dsim.scenarios.program.jvm.rewrite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.node.Hook;
import dsim.scenarios.program.ProgramSettings.Edition;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

class RulesTest {

    @Hook(at = Hook.Place.BODY, of = "a/Socket.close")
    public static int close(int descriptor) {
        return descriptor;
    }

    @ParameterizedTest
    @CsvSource({
        "a/Socket, (I)I, true",
        "a/Socket, (IZ)I, true",
        "a/Other, (I)I, false",
        "a/Socket, (J)I, false",
        "a/Socket, ()I, false",
        "a/Socket, (I)V, false"
    })
    void countsARuleAsUsedOnlyIfNameAndTypesFit(String owner, String descriptor, boolean fits)
            throws NoSuchMethodException {
        Rules rules = new Rules(Stream.of(RulesTest.class.getMethod("close", int.class)), Edition.FOURTH);

        rules.find(Hook.Place.BODY, owner, new MethodInsnNode(Opcodes.INVOKESTATIC, owner, "close", descriptor));

        assertEquals(fits ? "[]" : "[a.Socket.close]", rules.unused().toString());
    }
}
