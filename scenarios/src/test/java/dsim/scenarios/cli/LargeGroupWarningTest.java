package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A member of a GCD's group knows at most 300 others. The runs end after the first members have joined.
class LargeGroupWarningTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run group.yaml --set nodes.p.count=300                | false
        run group.yaml --set nodes.p.count=301                | true
        sweep group.yaml --vary nodes.p.count=3,301 --seeds 1 | true
        """)
    void warnsOfMoreThan301MembersInAllGroups(String command, boolean warns) throws IOException {
        Files.writeString(directory.resolve("group.yaml"), """
            stop: {at: 3s}
            nodes:
              gcd: {run: gcd}
              first: {run: gcd-bully, identity: {days: 1..1, su-id: 1000000..1000000}}
              p: {run: gcd-bully, count: 2, identity: {days: 2..365, su-id: 1000001..9999999}, start: {every: 1s}}
            """);

        Shell.Said said = Shell.in(directory).run(command.split(" ", -1));

        assertThat(said.out()).isNotEmpty();
        assertThat(said.err().contains("at most 300")).as(said.err()).isEqualTo(warns);
    }
}
