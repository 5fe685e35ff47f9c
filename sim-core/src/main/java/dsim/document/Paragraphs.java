package dsim.document;

import com.google.common.collect.ImmutableList;

/// Running text, such as notes.
///
/// @param key see [Section#key]
/// @param title see [Section#title]
/// @param paragraphs each without line breaks
public record Paragraphs(String key, String title, ImmutableList<String> paragraphs) implements Section {

    /// The key of a report's warnings, which the short form shows too. Internal: may change in any release.
    public static final String WARNINGS = "warnings";
}
