package dsim.scenarios.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JavaCommandTest {

    @Test
    void readsWhatFollowsJava() {
        assertEquals(
                new JavaCommand(
                        ImmutableMap.of("A", "1"),
                        ImmutableList.of("-Dx=a b", "-ea"),
                        ImmutableList.of("lib/*", "src"),
                        JavaCommand.Kind.CLASS,
                        "a.Main",
                        ImmutableList.of("-cp", "5")),
                JavaCommand.parse("A=1 -Dx='a b' -server -cp lib/*:src -ea a.Main -cp 5"));
    }

    @ParameterizedTest
    @CsvSource({
        "Main.java 1, SOURCE, ''",
        "Main, CLASS, .",
        "CLASSPATH=out Main, CLASS, out",
        "-cp out -jar a.jar, JAR, ''",
        "rmiregistry 2000, REGISTRY, ''"
    })
    void hasTheClassPathOfJava(String line, JavaCommand.Kind kind, String classPath) {
        JavaCommand command = JavaCommand.parse(line);

        assertEquals(List.of(kind, classPath), List.of(command.kind(), String.join(":", command.classPath())));
    }

    @ParameterizedTest
    @CsvSource({
        "'', expected a source file",
        "-cp, expected a source file",
        "java Main, without 'java'",
        "a.jar, -jar a.jar",
        "Main.class, without '.class'",
        "-javaagent:a.jar Main, is not supported",
        "--source Main.java, expected a release",
        "--source 25 Main, needs a source file",
        "rmiregistry x, expected a port"
    })
    void refusesWhatIsNoCommand(String line, String hint) {
        String message = assertThrows(IllegalArgumentException.class, () -> JavaCommand.parse(line))
                .getMessage();

        assertTrue(message.contains(hint), message);
    }
}
