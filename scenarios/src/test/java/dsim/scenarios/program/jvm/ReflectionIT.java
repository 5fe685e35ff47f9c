package dsim.scenarios.program.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.program.ProgramLab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `JavaPortabilityIT` compares the other lists of reflection, with and without the image of the JDK.
@Tag("proof")
class ReflectionIT {

    private final ProgramLab lab;

    ReflectionIT(@TempDir Path directory) {
        lab = new ProgramLab(directory);
    }

    @Test
    void membersAreSortedByNameAndParameters() throws IOException {
        lab.with("Main.java", """
                class A { A(long x) {} A() {} A(int x) {} void run() {} void zip() {} void add(int x) {} void add() {} }
                public class Main {
                    public static void main(String[] args) {
                        java.util.List.of(A.class.getDeclaredMethods()).forEach(System.out::println);
                        java.util.List.of(A.class.getDeclaredConstructors()).forEach(System.out::println);
                    }
                }
                """);

        assertThat(lab.run("nodes: {a: {java: Main.java}}").lines())
                .containsExactly(
                        "void A.add()", "void A.add(int)", "void A.run()", "void A.zip()", "A()", "A(int)", "A(long)");
    }
}
