package dsim.algorithm;

import java.util.Optional;

/// A file that was named on the command line. An error that occurs while it is read is reported to the user.
public interface InputFile {

    /// The name as given.
    String name();

    /// The whole content.
    byte[] bytes();

    /// The whole content as text, from UTF-8, or from UTF-16 with a byte order mark.
    String text();

    /// Gives the report a line on what was read from the file, and what was left out.
    default void summarize(String summary) {}

    /// The content of another file in the same folder, if there is one.
    Optional<byte[]> sibling(String name);
}
