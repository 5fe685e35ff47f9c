package dsim.algorithm;

/// Shows the progress of a long computation to the user.
@FunctionalInterface
public interface ProgressListener {

    /// Receives the progress of a long computation. Call it at least once a second.
    ///
    /// @param share the part that is done, from 0 to 1
    /// @return whether to continue; false after Ctrl-C
    boolean onProgress(double share);
}
