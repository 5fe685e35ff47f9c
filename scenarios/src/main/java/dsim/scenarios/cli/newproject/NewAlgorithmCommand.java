package dsim.scenarios.cli.newproject;

import com.google.common.base.CaseFormat;
import com.google.common.collect.ImmutableMap;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.workspace.BuildVersion;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.lang.model.SourceVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `new algorithm`: creates a Maven project with a working algorithm and its tests.
@Command(
        name = "algorithm",
        description = "Creates a Maven project with a small algorithm that runs and is tested.",
        mixinStandardHelpOptions = true)
public final class NewAlgorithmCommand implements Callable<Integer> {

    private static final String JUNIT_VERSION = "6.1.3";
    private static final String TEAVM_VERSION = "0.16.0";
    private static final String PROVIDER = "META-INF/services/dsim.algorithm.AlgorithmProvider";

    private final Console console;

    @Parameters(
            paramLabel = "NAME",
            description = "Name of the algorithm and of the new directory, such as my-election.")
    private String name = "";

    public NewAlgorithmCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        new NewDirectory(console, Path.of(checkedName())).create(project -> {
            Path jar = ProjectRepository.programJar("dsim.jar");
            String version = version(jar);
            writeFiles(project, name, version);
            ProjectRepository repository = new ProjectRepository(project.resolve("repository"), "dsim", version);
            repository.addJar(jar, ".jar");
            repository.addJar(ProjectRepository.programJar("dsim-junit.jar"), "-junit.jar");
            repository.addJar(ProjectRepository.programJar("dsim-sources.jar"), "-sources.jar");
            repository.addPom("");
        });
        console.out().println(name + ": created. Compile, test and run it with:\n  cd " + name + " && mvn -q");
        return ExitCode.OK;
    }

    private String checkedName() {
        if (!name.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*") || SourceVersion.isKeyword(packageName(name))) {
            throw new UsageException("'" + name
                    + "' is not a valid name for an algorithm: use lower-case letters, digits and hyphens,"
                    + " such as my-election");
        } else if (console.algorithms().names().contains(name)) {
            throw new UsageException("the name '" + name + "' is taken by another algorithm: choose another name");
        }
        return name;
    }

    private static String packageName(String name) {
        return name.replace("-", "");
    }

    /// Different builds have different versions: Maven keeps a copy of each.
    private static String version(Path jar) throws IOException {
        String hash = MoreFiles.asByteSource(jar).hash(Hashing.sha256()).toString();
        return BuildVersion.number() + "-" + hash.substring(0, 8);
    }

    /// Writes the project without its copy of dsim.
    static void writeFiles(Path project, String name, String version) throws IOException {
        String type = CaseFormat.LOWER_HYPHEN.to(CaseFormat.UPPER_CAMEL, name);
        String code = "src/main/java/" + packageName(name) + "/";
        ImmutableMap<String, String> files = ImmutableMap.<String, String>builder()
                .put("pom.xml", "pom.xml")
                .put("README.md", "README.md")
                .put(code + type + ".java", "Algorithm.java.txt")
                .put(code + type + "Node.java", "Node.java.txt")
                .put(code + name + "-all-informed.yaml", "scenario.yaml")
                .put("src/test/java/" + packageName(name) + "/" + type + "Test.java", "Test.java.txt")
                .buildOrThrow();
        for (Map.Entry<String, String> file : files.entrySet()) {
            String template = NewDirectory.template("algorithm/" + file.getValue());
            write(
                    project.resolve(file.getKey()),
                    template.replace("#name#", name)
                            .replace("#Name#", type)
                            .replace("#package#", packageName(name))
                            .replace("#version#", version)
                            .replace("#junit#", JUNIT_VERSION)
                            .replace("#teavm#", TEAVM_VERSION));
        }
        write(project.resolve("src/main/resources").resolve(PROVIDER), packageName(name) + "." + type + "\n");
        write(project.resolve(".gitignore"), "target\ndsim-runs\n");
        write(project.resolve(".mvn/jvm.config"), "-ea\n"); // exec:java runs dsim in Maven's own JVM
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
