package dsim.scenarios.program.process;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Path;

/// The temporary directories of programs.
public final class Directories {

    private Directories() {}

    /// Removes one as far as possible, without following links.
    public static void remove(Path temporary) {
        try {
            MoreFiles.deleteRecursively(temporary, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException _) {
            // it is gone already, or goes with the directory around it
        }
    }
}
