package dsim.scenarios.cli.newproject;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithms.bitcoin.protocol.peer.MainBlocks;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.MissingResourceException;

/// The examples for teachers. Each has a page for students, a skeleton, a reference solution, and a checker with
/// duties.
enum Assignment {
    BULLY("lab2.py"),
    GCD("lab1.py"),
    FOREX("lab3.py"),
    BITCOIN("lab5.py");

    /// The assignments, by the value of `--example`.
    static final ImmutableMap<String, Assignment> NAMED = ImmutableMap.of(
            "assignment-bully", BULLY,
            "assignment-gcd", GCD,
            "assignment-forex", FOREX,
            "assignment-bitcoin", BITCOIN,
            "assignment", BULLY);

    private final String program;

    Assignment(String program) {
        this.program = program;
    }

    /// Creates the directory, and says what to do next.
    void create(Console console, Path name) {
        new NewDirectory(console, name).create(this::writeTo);
        console.out().println(name + ": created. README.md explains it. This marks the skeleton, which fails:");
        console.out()
                .println("  "
                        + console.call()
                                .with(
                                        "grade",
                                        name.resolve("lab.yaml").toString(),
                                        name.resolve("skeleton").toString(),
                                        "--reference",
                                        name.resolve("reference").toString()));
        if (this == BITCOIN) {
            try {
                MainBlocks.found().atLeastTo(MainBlocks.HEIGHT);
            } catch (MissingResourceException missing) {
                console.refuse(UsageException.of(missing, console.call())); // the assignment is complete all the same
            }
        }
    }

    /// All pages end alike. The type checker refuses two modules of one name, so the Python resources begin with the
    /// lab's name.
    private void writeTo(Path directory) throws IOException {
        String lab = Ascii.toLowerCase(name());
        String example = "assignment-" + lab + "/";
        for (String page : ImmutableList.of("README.md", "students.md")) {
            Files.writeString(directory.resolve(page), resource(example + page) + resource("end-of-" + page));
        }
        for (String file : ImmutableList.of("lab.yaml", "class.csv")) {
            Files.writeString(directory.resolve(file), resource(example + file));
        }
        Files.writeString(directory.resolve("duties.py"), resource(example + lab + "_duties.py"));
        if (this == FOREX) {
            Files.writeString(directory.resolve("feed.py"), resource(example + "feed.py"));
        }
        for (String folder : ImmutableList.of("skeleton", "reference")) {
            Files.writeString(
                    Files.createDirectory(directory.resolve(folder)).resolve(program),
                    resource(example + lab + "_" + folder + ".py"));
        }
    }

    private static String resource(String name) throws IOException {
        return NewDirectory.template("python/" + name);
    }
}
