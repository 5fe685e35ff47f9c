/// Turns a Java file with a subclass of `Node` into an algorithm.
///
/// `NodeFileLoader` takes the steps: `Javac` compiles the file, `NodeBytecode` examines and guards its classes,
/// `ClassCache` keeps them for later commands, and `FileClassLoader` loads them.
///
/// A command that only looks at a scenario loads `ClassOutlines` instead, which contain
/// none of the user's code. [dsim.scenarios.registry.NodeFiles] decides which of the two a command gets.
@NullMarked
package dsim.scenarios.nodefile;

import org.jspecify.annotations.NullMarked;
