package dsim.scenarios.cli.newproject;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.io.MoreFiles;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.workspace.UsageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `new java`: creates a small lab in Java with its scenarios.
@Command(
        name = "java",
        description = "Creates a small lab in Java, with sockets and threads, and its scenarios.",
        mixinStandardHelpOptions = true)
public final class NewJavaCommand implements Callable<Integer> {

    private static final ImmutableList<String> LIBRARY_FILES = ImmutableList.of(
            "pom.xml",
            "restart.yaml",
            "isolate.yaml",
            "src/main/java/Member.java",
            "src/main/resources/members.xml",
            "src/test/java/app/MapTest.java");

    private final Console console;

    @Parameters(paramLabel = "NAME", description = "Name of the new directory, such as my-lab.")
    private Path name = Path.of("");

    @Option(
            names = "--example",
            paramLabel = "LAB",
            description = "bully, or library: a Maven project that tests jgroups-raft (default: bully).")
    private String example = "bully";

    public NewJavaCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (example.equals("library")) {
            return createLibraryProject();
        } else if (!example.equals("bully")) {
            throw new UsageException("--example " + example + ": expected bully or library");
        }
        NewLab lab = new NewLab(console, name);
        lab.write(
                Iterables.concat(ImmutableList.of("Bully.java", "Message.java"), NewLab.SCENARIOS),
                file -> "java/bully/" + file);
        return lab.invite();
    }

    private int createLibraryProject() {
        NewDirectory.Content repository = NewLibraryCommand.repository();
        new NewDirectory(console, name).create(project -> {
            repository.writeTo(project.resolve(NewLibraryCommand.DIRECTORY));
            for (String file : LIBRARY_FILES) {
                Path target = project.resolve(file);
                String template = NewDirectory.template("java/library/" + target.getFileName());
                MoreFiles.createParentDirectories(target);
                Files.writeString(
                        target,
                        template.replace(
                                "#library#", NewLibraryCommand.snippet().indent(2)));
            }
        });
        console.out().println(name + ": created. Build it, then look for the defect of its library:");
        console.out()
                .println("  "
                        + new dsim.document.Command(ImmutableList.of("mvn", "-q", "-f", name.toString(), "compile")));
        console.out()
                .println("  "
                        + console.call()
                                .with("hunt", name.resolve("restart.yaml").toString(), "--no-shrink"));
        return ExitCode.OK;
    }
}
