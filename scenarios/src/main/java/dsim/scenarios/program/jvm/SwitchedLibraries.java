package dsim.scenarios.program.jvm;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import dsim.document.WordList;
import dsim.scenarios.program.NotStartedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// The classes in jars that `switches` names. They count as the program's own.
final class SwitchedLibraries {

    private static final int JARS_MAX = 8;

    private SwitchedLibraries() {}

    /// The program with further classes of its own.
    ///
    /// @param names each is a package with those below it, a class, or the file name of a jar
    /// @throws NotStartedException if a name fits no class
    static BuiltProgram add(BuiltProgram program, List<String> names) throws IOException {
        if (names.isEmpty()) {
            return program;
        }
        Set<String> own = new TreeSet<>(program.ownClasses());
        Set<String> unused = new TreeSet<>(names);
        unused.removeIf(name -> own.stream().anyMatch(type -> isIn(type, name)));
        for (Path jar : program.given().jars()) {
            for (String type : classesOf(jar)) {
                for (String name : names) {
                    if (isIn(type, name) || name.replaceFirst(".*/", "").equals(nameOf(jar))) {
                        own.add(type);
                        unused.remove(name);
                    }
                }
            }
        }
        if (!unused.isEmpty()) {
            throw new NotStartedException("'switches' names " + String.join(", ", unused)
                    + ", but the class path has no such package or jar");
        }
        return new BuiltProgram(
                CacheKeys.of(program.key() + names, List.of()),
                program.given(),
                program.compiled(),
                program.main(),
                ImmutableSet.copyOf(own));
    }

    private static boolean isIn(String type, String name) {
        return (type + ".").startsWith(name + ".");
    }

    /// Says where threads can switch, such as `the program's classes and a part of app.jar, not in the JDK, raft.jar`.
    static String scope(BuiltProgram program) throws IOException {
        List<String> with = Lists.newArrayList("the program's classes");
        List<String> without = Lists.newArrayList("the JDK");
        for (Path jar : program.given().jars()) {
            Set<String> classes = classesOf(jar);
            long own = classes.stream().filter(program.ownClasses()::contains).count();
            boolean isDivided = own > 0 && own < classes.size();
            if (own > 0) {
                with.add((isDivided ? own + " of the " + classes.size() + " classes of " : "") + nameOf(jar));
            }
            if (own < classes.size()) {
                without.add((isDivided ? "the rest of " : "") + nameOf(jar));
            }
        }
        return WordList.abridged(with, JARS_MAX) + "; not in " + WordList.abridged(without, JARS_MAX)
                + (without.size() > 1 ? ". 'switches: {in: [PACKAGE or JAR]}' adds a library" : "");
    }

    private static String nameOf(Path jar) {
        return jar.toFile().getName();
    }

    private static Set<String> classesOf(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(file -> file.endsWith(".class") && !file.matches("META-INF/.*|.*-info\\.class"))
                    .map(BuiltProgram::outermostClass)
                    .collect(ImmutableSet.toImmutableSet());
        }
    }
}
