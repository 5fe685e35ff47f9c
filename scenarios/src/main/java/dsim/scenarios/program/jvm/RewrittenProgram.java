package dsim.scenarios.program.jvm;

import com.google.common.collect.ImmutableList;
import java.nio.file.Path;

/**
 * A program as a node runs it.
 *
 * @param classPath its rewritten classes and jars, then its directories, for the resources
 * @param ownClasses the outermost classes that are not of a library
 */
record RewrittenProgram(ImmutableList<Path> classPath, String main, ImmutableList<String> ownClasses) {}
