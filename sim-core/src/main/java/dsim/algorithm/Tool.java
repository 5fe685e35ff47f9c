package dsim.algorithm;

import dsim.document.Document;
import java.io.IOException;
import java.nio.file.Path;

/// A top-level command, `dsim WORD`, that prepares or examines files and runs no nodes. Its options are declared like
/// the options of a [Study]; it also has `--json`.
///
/// @param word the name of the command; it begins with the name of the algorithm's folder, such as `torrent-make`
/// @param summary what it does, in one line without a full stop
/// @param options a record whose components are annotated with [Param]
public record Tool<O extends Record>(String word, String summary, Class<O> options, Action<O> action) {

    /// The code that a tool runs.
    @FunctionalInterface
    public interface Action<O> {

        /// Does the work and reports on it.
        ///
        /// @param directory the working directory of the user, where relative paths begin
        /// @param output writes the resulting files
        /// @param progress to be informed if it takes long
        /// @return the report; [Document#next] has commands without the program, such as `live torrent-seed`
        /// @throws IllegalArgumentException if the options or files are wrong; the message is shown to the user
        /// @throws IOException if a file cannot be read or written
        Document run(O options, Path directory, Output output, ProgressListener progress) throws IOException;
    }

    /// Writes result files, like the output options of all commands.
    @FunctionalInterface
    public interface Output {

        /// Writes a file.
        ///
        /// @param file the name that the user gave
        void write(String file, byte[] content);
    }
}
