package dsim.scenarios.grade;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSet;
import dsim.scenarios.yaml.ResourceLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Loads the files of a scenario, and notes those that a student's folder lacks. So what remains invalid is the
/// scenario's fault.
public final class StudentFiles implements ResourceLoader {

    private static final int DEPTH_MAX = 3;
    private static final int LISTED_MAX = 5;

    private final ResourceLoader files;
    private final Path directory;
    private final String folder;
    private final Set<String> missing = new LinkedHashSet<>();
    private final Set<String> ofTeacher = new LinkedHashSet<>();

    /// Creates a loader.
    ///
    /// @param folder the student's, from the directory
    public StudentFiles(Path directory, String folder) {
        this.files = ResourceLoader.folder(directory);
        this.directory = directory;
        this.folder = folder;
    }

    private String within(String name) {
        return name.startsWith(folder + "/") ? name.substring(folder.length() + 1) : name;
    }

    private boolean isStudents(String name) {
        return name.startsWith(folder + "/") || name.equals(folder) || folder.equals(".");
    }

    @Override
    public byte[] read(String name) throws IOException {
        try {
            byte[] content = files.read(name);
            if (!isStudents(name)) {
                ofTeacher.add(name);
            }
            return content;
        } catch (IOException e) {
            if (!isStudents(name) || name.matches(".*\\.ya?ml")) {
                throw e;
            }
            missing.add(within(name));
            return new byte[0];
        }
    }

    @Override
    public Optional<String> locate(String name) {
        Optional<String> found = files.locate(name);
        if (found.isEmpty() && isStudents(name)) {
            missing.add(within(name));
            return Optional.of(name);
        }
        return found;
    }

    @Override
    public boolean allowsPrograms() {
        return true;
    }

    /// The files outside the student's folder that have been read.
    public ImmutableSet<String> ofTeacher() {
        return ImmutableSet.copyOf(ofTeacher);
    }

    /// The files that the scenario needs and the folder lacks, and the programs that the folder contains instead.
    public Optional<Submission.Lack> lack() {
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        Path root = directory.resolve(folder);
        if (!Files.isDirectory(root)) {
            return Optional.of(new Submission.Lack("it is a file, not a folder", Mark.Kind.OTHER_FILES));
        }
        String lack = String.join(", ", missing) + (missing.size() == 1 ? " is" : " are") + " missing";
        boolean isJava = missing.stream().anyMatch(name -> name.matches(".*\\.ja(va|r)"));
        String language = isJava ? "Java" : "Python";
        try (Stream<Path> all = Files.walk(root, DEPTH_MAX)) {
            List<String> programs = all.map(file -> root.relativize(file).toString())
                    .filter(name -> Ascii.toLowerCase(name).matches(isJava ? ".*\\.ja(va|r).*" : ".*\\.py.*")
                            && !name.contains("__pycache__"))
                    .sorted()
                    .limit(LISTED_MAX)
                    .toList();
            return Optional.of(new Submission.Lack(
                    lack + "; the folder has "
                            + (programs.isEmpty() ? "no " + language + " file" : String.join(", ", programs)),
                    programs.isEmpty() ? Mark.Kind.NO_PROGRAM : Mark.Kind.OTHER_FILES));
        } catch (IOException | UncheckedIOException _) {
            return Optional.of(new Submission.Lack(lack + "; the folder cannot be read", Mark.Kind.OTHER_FILES));
        }
    }
}
