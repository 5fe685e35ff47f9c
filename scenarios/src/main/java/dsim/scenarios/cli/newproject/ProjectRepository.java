package dsim.scenarios.cli.newproject;

import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/// A Maven repository inside a user's project, with one artifact made of this program's jars.
record ProjectRepository(Path root, String artifact, String version) {

    /// A jar in the directory of the dsim.jar that this process runs from.
    static Path programJar(String name) {
        Path program = Path.of(System.getProperty("java.class.path", ""));
        if (!program.endsWith("dsim.jar")) {
            throw new UsageException(
                    "a new project needs dsim.jar: build it with 'mvn -q package' and run scenarios/target/dsim");
        }
        Path jar = program.resolveSibling(name);
        if (!Files.isRegularFile(jar)) {
            throw new UsageException("'" + jar + "' is missing: it must be in the directory of dsim.jar");
        }
        return jar;
    }

    /// Adds a jar whose name ends in a suffix such as `.jar` or `-junit.jar`.
    void addJar(Path jar, String suffix) throws IOException {
        Files.copy(jar, file(suffix), StandardCopyOption.REPLACE_EXISTING);
    }

    /// Adds the description of the artifact, with its `dependency` elements.
    void addPom(String dependencies) throws IOException {
        Files.writeString(
                file(".pom"),
                "<project><modelVersion>4.0.0</modelVersion><groupId>dsim</groupId><artifactId>" + artifact
                        + "</artifactId><version>" + version + "</version><dependencies>" + dependencies
                        + "</dependencies></project>\n");
    }

    private Path file(String suffix) throws IOException {
        return Files.createDirectories(root.resolve(Path.of("dsim", artifact, version)))
                .resolve(artifact + "-" + version + suffix);
    }
}
