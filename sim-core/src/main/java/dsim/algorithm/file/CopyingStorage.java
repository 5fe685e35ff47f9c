package dsim.algorithm.file;

import com.google.common.collect.ImmutableList;
import dsim.actor.Storage;

/// A storage that copies a user's files before it changes them. Its command names the copies.
public interface CopyingStorage<M> extends Storage<M> {

    /// The copies that were made so far. Any thread may call this.
    ImmutableList<KeptCopy> copies();
}
