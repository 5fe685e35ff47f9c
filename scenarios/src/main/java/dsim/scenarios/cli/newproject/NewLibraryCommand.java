package dsim.scenarios.cli.newproject;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.workspace.BuildVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// `new library`: copies dsim as a library into an existing project.
@Command(
        name = "library",
        description = "Adds dsim and @SimTest to the Maven project in this directory.",
        mixinStandardHelpOptions = true)
public final class NewLibraryCommand implements Callable<Integer> {

    static final String DIRECTORY = "dsim-repository";

    /// Guava is part of the API. The library holds all other dependencies under names of its own.
    private static final String GUAVA =
            "<dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.8.0-jre</version></dependency>";

    private final Console console;

    public NewLibraryCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        new NewDirectory(console, Path.of(DIRECTORY)).update(repository());
        console.out().println("<!-- " + DIRECTORY + ": created. Paste this into pom.xml, before </project>. -->");
        console.out().print(snippet());
        return ExitCode.OK;
    }

    /// The content of the directory {@value #DIRECTORY}.
    static NewDirectory.Content repository() {
        Path jar = ProjectRepository.programJar("dsim-library.jar");
        Path sources = ProjectRepository.programJar("dsim-sources.jar");
        Path javadoc = ProjectRepository.programJar("dsim-javadoc.jar");
        return root -> {
            ProjectRepository repository = new ProjectRepository(root, "dsim-library", BuildVersion.number());
            repository.addJar(jar, ".jar");
            repository.addJar(sources, "-sources.jar");
            repository.addJar(javadoc, "-javadoc.jar");
            repository.addPom(GUAVA);
        };
    }

    /// The lines that a `pom.xml` needs to use the repository.
    static String snippet() throws IOException {
        return NewDirectory.template("library/library.xml").replace("#version#", BuildVersion.number());
    }
}
