package dsim.scenarios.program.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsim.scenarios.program.Shortage;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A full disk disturbs all runs of this process, so no other test may run meanwhile.
@Isolated
class ShortageWatchTest {

    @Test
    void leavesNoFileOnADiskWithRoom(@TempDir Path directory) {
        new ShortageWatch(directory).requireRoom();

        assertThat(directory).isEmptyDirectory();
    }

    /// A missing directory refuses files as a disk without inodes does.
    @Test
    void blamesADiskThatTakesNoFile(@TempDir Path directory) {
        ShortageWatch watch = new ShortageWatch(directory.resolve("missing"));

        assertThatThrownBy(watch::requireRoom)
                .hasMessage(Shortage.DISK.exception().getMessage());
    }
}
