package dsim.scenarios.model;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.Optional;

/// The parameters of a sweep, which runs every seed with every combination of values.
///
/// @param seeds empty for the default of the command
/// @param vary the values by path, such as `nodes.p.count`; each in the syntax of `--set`
public record Sweep(Optional<SeedRange> seeds, ImmutableMap<String, ImmutableList<String>> vary) {}
