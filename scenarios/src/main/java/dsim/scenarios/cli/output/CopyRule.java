package dsim.scenarios.cli.output;

import java.nio.file.Path;

/// Decides whether an earlier output is kept as a copy, although dsim has written it and nobody has edited it.
public interface CopyRule {

    CopyRule NEVER = new CopyRule() {};

    /// Whether to keep the CSV file that is about to be replaced. It may not exist.
    default boolean keepsTable(Path table) {
        return false;
    }

    /// Whether to keep the page that is about to be replaced, with its data files. It may not exist.
    default boolean keepsPage(Path page) {
        return false;
    }
}
