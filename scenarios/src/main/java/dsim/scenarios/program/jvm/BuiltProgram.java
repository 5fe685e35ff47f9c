package dsim.scenarios.program.jvm;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import java.nio.file.Path;

/// A program whose sources are compiled.
///
/// @param key changes with its command, its files, the JDK and dsim's runtime
/// @param compiled the directory with the classes of its sources
/// @param ownClasses the outermost classes that are not of a library
record BuiltProgram(String key, ClassPath given, Path compiled, String main, ImmutableSet<String> ownClasses) {

    /// For a name such as `app/Main$1` or `app/Main$1.class`, that is `app.Main`.
    static String outermostClass(String file) {
        return file.replaceFirst("\\.class$", "").replaceFirst("\\$.*", "").replace('/', '.');
    }

    boolean isOwn(String file) {
        return ownClasses.contains(outermostClass(file));
    }

    /// The directories and jars in which classes and resources are looked up, in that order.
    ImmutableList<Path> classPath() {
        return ImmutableList.copyOf(Iterables.concat(ImmutableList.of(compiled), given.entries()));
    }
}
