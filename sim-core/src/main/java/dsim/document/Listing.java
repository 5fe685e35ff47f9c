package dsim.document;

import com.google.common.collect.ImmutableList;

/// Preformatted lines, such as a part of an event log.
public record Listing(String key, String title, ImmutableList<String> lines) implements Section {}
