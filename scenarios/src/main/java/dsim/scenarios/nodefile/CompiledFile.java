package dsim.scenarios.nodefile;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;

/// The classes of a Java file that has no mistakes.
///
/// @param classes the class files with their guards against endless loops, by their binary names
/// @param calls the methods of `Node` that the file calls
record CompiledFile(ImmutableMap<String, byte[]> classes, ImmutableSet<String> calls) {}
