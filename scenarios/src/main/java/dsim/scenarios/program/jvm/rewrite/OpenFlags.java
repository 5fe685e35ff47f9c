package dsim.scenarios.program.jvm.rewrite;

import dsim.sim.socket.ProgramException;

/// The flags of the system call `open` on this operating system, as the JDK knows them.
public record OpenFlags(int truncating, int synchronous) {

    private static final String CONSTANTS = "sun/nio/fs/UnixConstants";

    public static OpenFlags ofJdk() {
        return new OpenFlags(constant("O_TRUNC"), constant("O_SYNC") | constant("O_DSYNC"));
    }

    private static int constant(String name) {
        return ClassFiles.read(ClassLoader.getPlatformClassLoader(), CONSTANTS).stream()
                .flatMap(type -> type.fields.stream())
                .filter(field -> field.name.equals(name) && field.value instanceof Integer)
                .map(field -> (Integer) field.value)
                .findFirst()
                .orElseThrow(() -> new ProgramException(
                        "Java programs cannot be simulated with this JDK: it lacks " + CONSTANTS + "." + name));
    }
}
