package dsim.algorithm.advice;

import dsim.document.Command;
import dsim.document.Document;

/// How the user has started a study. The trials of `dsim measure` implement this, so that a study can suggest exact
/// commands.
public interface Invocation {

    /// The text that the user has given to an option such as `--seeds`; empty if the option is absent.
    String argument(String option);

    /// The dsim command with these arguments.
    Command command(String... arguments);

    /// Whether the report is only printed as text. A study may then skip the work for values that only JSON, CSV and
    /// the page contain.
    boolean isTextOnly();

    /// Shows a result at once, before the trials run. It goes to standard error unless the report is only text.
    void showAtOnce(Document result);
}
