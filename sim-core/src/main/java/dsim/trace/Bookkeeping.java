package dsim.trace;

import java.util.List;

/// A message with fields that only serve the implementation. The player leaves these fields out of the message's box.
public interface Bookkeeping {

    /// The names of the fields. The player asks only the first message of each type.
    List<String> bookkeepingFields();
}
