package dsim.scenarios.cli.newproject;

import com.google.common.base.CaseFormat;
import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.workspace.IoErrors;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `new node`: writes an algorithm in one Java file.
@Command(
        name = "node",
        description = "Writes an algorithm in one Java file, which runs without a project.",
        mixinStandardHelpOptions = true)
public final class NewNodeCommand implements Callable<Integer> {

    private static final ImmutableList<String> EXAMPLES =
            ImmutableList.of("chang-roberts", "hirschberg-sinclair", "echo", "push-sum", "ricart-agrawala");

    /// The class from which a user's own algorithm starts.
    private static final String STARTER = "Flood";

    private final Console console;

    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "Name of the class and its file, such as MyElection (default: the example's name).")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--example",
            paramLabel = "ALGORITHM",
            description = "chang-roberts, hirschberg-sinclair, echo, push-sum or ricart-agrawala.")
    private Optional<String> example = Optional.empty();

    public NewNodeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (name.isEmpty() && example.isEmpty()) {
            throw console.refusal(
                    "give your algorithm a name, or choose an --example:",
                    ImmutableList.of("new", "node", "MyElection"));
        }
        String template = example.map(NewNodeCommand::classOfExample).orElse(STARTER);
        String type = name.map(NewNodeCommand::className).orElse(template);
        String file = type + ".java";
        try {
            String code = renamed(NewDirectory.template("node/" + template + ".java"), template, type);
            Files.writeString(console.directory().resolve(file), code, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException _) {
            throw new UsageException("'" + file + "' already exists: remove it, or choose another name");
        } catch (IOException e) {
            throw new UsageException("'" + file + "' cannot be created: " + IoErrors.of(e));
        }
        console.out().println(file + ": created. Run it, then see what lost messages do to it:");
        console.out().println("  " + console.call().with("run", file, "--html", type + ".html"));
        console.out().println("  " + console.call().with("hunt", file, "--loss", "5%"));
        return ExitCode.OK;
    }

    private static String classOfExample(String example) {
        return EXAMPLES.stream()
                .map(NewNodeCommand::className)
                .filter(type -> type.equalsIgnoreCase(example.replace("-", "")))
                .findFirst()
                .orElseThrow(() -> new UsageException(
                        "--example " + example + ": expected one of " + String.join(", ", EXAMPLES)));
    }

    /// `my-election`, `MyElection` and `MyElection.java` all name the same class.
    private static String className(String name) {
        String word = name.replaceFirst("\\.java$", "");
        if (!word.matches("[A-Za-z][A-Za-z0-9_]*(-[A-Za-z0-9]+)*")) {
            throw new UsageException("'" + name
                    + "' is not a valid name for a class: begin with a letter, and use only letters and digits, such as"
                    + " MyElection");
        }
        return (word.contains("-") ? CaseFormat.LOWER_HYPHEN : CaseFormat.LOWER_CAMEL).to(CaseFormat.UPPER_CAMEL, word);
    }

    /// The code with another name for its class. Comments stay, because they cite titles.
    private static String renamed(String code, String from, String to) {
        if (!to.equals(from) && code.lines().filter(line -> !isComment(line)).anyMatch(word(to).asPredicate())) {
            throw new UsageException("the file uses the name '" + to + "' for something else: choose another name");
        }
        return code.lines()
                .map(line -> isComment(line) ? line : word(from).matcher(line).replaceAll(to))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static boolean isComment(String line) {
        return line.stripLeading().startsWith("//");
    }

    private static Pattern word(String name) {
        return Pattern.compile("\\b" + name + "\\b");
    }
}
