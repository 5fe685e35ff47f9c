package dsim.scenarios.workspace;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.process.ProgramVersion;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/// The inputs of a command: its arguments, and the files that it has read. No output may replace one of these files.
public final class Inputs {

    private ImmutableList<String> arguments = ImmutableList.of();
    private final Set<Path> read = Collections.newSetFromMap(new ConcurrentHashMap<>());
    private final Queue<Scenario> withPrograms = new ConcurrentLinkedQueue<>();
    private final Map<Path, ResourceLoader> loaders = new ConcurrentHashMap<>();

    /// Notes the arguments of the command.
    public void given(ImmutableList<String> words) {
        arguments = words;
    }

    public ImmutableList<String> arguments() {
        return arguments;
    }

    /// Loads the files that a scenario names, and notes them as inputs. The command keeps one loader, which remembers
    /// what pipes contained.
    public ResourceLoader loader(Path directory) {
        return loaders.computeIfAbsent(directory, _ -> ResourceLoader.folder(directory, ImmutableMap.of(), this::read));
    }

    /// Notes a file that the command reads.
    public void read(Path file) {
        read.add(file);
    }

    /// Notes a scenario whose programs the command may run.
    public void run(Scenario scenario) {
        if (scenario.hasPrograms()) {
            withPrograms.add(scenario);
        }
    }

    /// Whether a file is the code of a program. Data files do not count, because dsim can only guess which of them a
    /// program reads.
    public boolean isCodeOfAProgram(Path file) {
        return file.toString().matches(".*\\.(py|java|class|jar)")
                && withPrograms.stream().flatMap(Inputs::filesOf).anyMatch(each -> isSame(each, "", file));
    }

    private static Stream<Path> filesOf(Scenario scenario) {
        try {
            return ProgramVersion.pathsOf(scenario).stream();
        } catch (IOException | ProgramException _) {
            return Stream.empty(); // the run reports a program that cannot be read
        }
    }

    /// Whether a file was read, or is named by an argument other than the output's.
    ///
    /// @param isNamedAsOutput whether an argument asks for the file as an output
    public boolean contain(Path file, Path directory, boolean isNamedAsOutput) {
        long mentions = arguments.stream()
                .skip(1)
                .map(word -> word.replaceFirst("^--[\\w-]+=", ""))
                .filter(word -> isSame(directory, word, file))
                .count();
        return mentions > (isNamedAsOutput ? 1 : 0) || read.stream().anyMatch(each -> isSame(each, "", file));
    }

    private static boolean isSame(Path directory, String name, Path file) {
        try {
            return Files.isRegularFile(file) && Files.isSameFile(directory.resolve(name), file);
        } catch (IOException | InvalidPathException _) {
            return false; // the word names no file
        }
    }

    /// A command line in which some words stand for an option and its value. It stays the same if it lacks that option.
    public static ImmutableList<String> replacing(List<String> arguments, Edit.Given given, List<String> replacement) {
        List<String> words = new ArrayList<>(arguments);
        for (List<String> written : List.of(given.words(), List.of(given.option() + "=" + given.value()))) {
            int at = Collections.indexOfSubList(words, written);
            if (at >= 0) {
                words.subList(at, at + written.size()).clear();
                words.addAll(at, replacement);
            }
        }
        return ImmutableList.copyOf(words);
    }
}
