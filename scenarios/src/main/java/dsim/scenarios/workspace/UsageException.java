package dsim.scenarios.workspace;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.MissingResourceException;

/// Thrown if the command line is invalid, before anything is run. The message is shown to the user.
public final class UsageException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final ImmutableList<String> lines;

    /// Creates an exception; an empty message means that the error has been reported.
    public UsageException(String message) {
        this(message, ImmutableList.of());
    }

    /// Creates an exception with additional lines.
    ///
    /// @param lines the lines below the message, such as a command to try instead
    public UsageException(String message, ImmutableList<String> lines) {
        super(message, null, false, false);
        this.lines = lines;
    }

    /// The refusal of a run whose algorithm lacks data.
    ///
    /// @param missing its message has a sentence, and in each further line a command `dsim ...` that gets the data
    public static UsageException of(MissingResourceException missing, Invocation call) {
        List<String> lines = Splitter.on('\n').splitToList(String.valueOf(missing.getMessage()));
        return new UsageException(
                lines.getFirst(),
                lines.stream()
                        .skip(1)
                        .map(line -> call.with(line.replaceFirst("^dsim ", "").split(" "))
                                .toString())
                        .collect(ImmutableList.toImmutableList()));
    }

    public ImmutableList<String> lines() {
        return lines;
    }
}
