package dsim.scenarios.request;

import com.google.common.base.Suppliers;
import dsim.scenarios.replay.Consent;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.workspace.IoErrors;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.ResourceLoader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Supplier;

/// A saved run. It can be replayed as it is, or give its scenario to a changed run. Its file is read when it is first
/// needed.
public abstract sealed class SavedSource implements RunSource, RepeatableRun permits RecordSource, RecordingSource {

    /// Work that may find the saved run broken.
    interface Reading<T> {
        T get() throws BrokenRecordException, IOException;
    }

    final Workspace workspace;
    final Consent consent;
    private final String argument;

    SavedSource(Workspace workspace, String argument, Consent consent) {
        this.workspace = workspace;
        this.consent = consent;
        this.argument = argument;
    }

    /// The scenario with the seed and the edits of the saved run. Its paths start in the working directory.
    public abstract String yaml();

    /// The scenario as a file for people, which will be saved in a directory.
    abstract String export(Path directory);

    @Override
    public String argument() {
        return argument;
    }

    @Override
    public String file() {
        return scenario().name() + ".yaml";
    }

    @Override
    public ResourceLoader files() {
        return Resolver.folderWith(workspace, file(), yaml().getBytes(StandardCharsets.UTF_8))
                .with(consent.codeUse());
    }

    <T> T usable(Reading<T> reading) {
        try {
            return reading.get();
        } catch (BrokenRecordException e) {
            throw new UsageException("'" + argument + "' cannot be used: " + e.getMessage());
        } catch (IOException e) {
            throw new UsageException("'" + argument + "' cannot be read: " + IoErrors.of(e));
        }
    }

    <T> Supplier<T> once(Reading<T> reading) {
        return Suppliers.memoize(() -> usable(reading));
    }
}
