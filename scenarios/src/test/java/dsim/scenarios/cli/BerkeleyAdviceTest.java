package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BerkeleyAdviceTest {

    @TempDir
    private Path directory;

    private Shell.Said run(String nodes) throws IOException {
        Files.writeString(directory.resolve("clocks.yaml"), "stop: {at: 20s}\nnodes:\n" + nodes.indent(2));
        return Shell.in(directory).run("run", "clocks.yaml", "--brief");
    }

    @Test
    void namesTheMasterThatASlaveNeeds() throws IOException {
        run("Rome: {run: berkeley-slave}\nOslo: {run: berkeley-master}")
                .assertSays(2, "clocks.yaml", "params: {master: Oslo}");
    }

    @ParameterizedTest
    @CsvSource({"60s, true, +6.66", "30s, false, +12.5"})
    void namesAClockThatIsLeftOutOfTheAverage(String offset, boolean isLeftOut, String average) throws IOException {
        Shell.Said said = run("""
                Oslo: {run: berkeley}
                Rome: {run: berkeley, clock: {offset: 30s}}
                Lima: {run: berkeley, clock: {offset: -10s}}
                Pune: {run: berkeley, clock: {offset: %s}}
                """.formatted(offset));

        said.assertSays(0, average);
        assertEquals(isLeftOut, said.out().contains("leaves Pune out"), said.out());
        assertEquals(isLeftOut, said.out().contains("gamma"), said.out());
    }
}
