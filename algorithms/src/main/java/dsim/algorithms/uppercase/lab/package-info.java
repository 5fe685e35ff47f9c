/// The entry of uppercase in dsim's list of labs. Your own algorithm needs no such entry.
@NullMarked
package dsim.algorithms.uppercase.lab;

import org.jspecify.annotations.NullMarked;
