package dsim.scenarios.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The playground offers this example in its field for a new fault.
class ExampleFaultTest {

    static ImmutableList<String> labs() {
        return ImmutableList.copyOf(Lists.transform(Labs.ALL, Lab::scenario));
    }

    @ParameterizedTest
    @MethodSource("labs")
    void suitsEachLab(String lab, @TempDir Path directory) {
        AlgorithmRegistry algorithms = Shell.in(directory).console().algorithms();
        ScenarioReader reader = new ScenarioReader(algorithms);
        ParseResult unchanged = reader.read(lab + ".yaml", algorithms.scenarios(), Overrides.none());
        int faults = unchanged.draft().orElseThrow().list("faults").size();
        Edit added = Edit.set("faults[" + faults + "]=" + FaultPlan.exampleCrash(unchanged.orThrow()));

        ParseResult changed = reader.read(
                lab + ".yaml", algorithms.scenarios(), Overrides.none().with(List.of(added)));

        assertEquals(List.of(), changed.problems());
    }
}
