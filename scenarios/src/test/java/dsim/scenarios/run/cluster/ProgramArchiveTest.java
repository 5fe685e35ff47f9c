package dsim.scenarios.run.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.process.ProgramVersion;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class ProgramArchiveTest {

    private static final String SCENARIO = "stop: {at: 1s}\nnodes: {a: {java: ../src/Main.java data.txt, cwd: .}}";

    @TempDir
    private Path user;

    @TempDir
    private Path worker;

    private Path lab = Path.of("");

    @BeforeEach
    void writeLab() throws IOException {
        lab = Files.createDirectory(user.resolve("my lab"));
        Files.writeString(Files.createDirectory(user.resolve("src")).resolve("Main.java"), "class Main {}");
        Files.writeString(lab.resolve("data.txt"), "1");
        Files.writeString(lab.resolve("s.yaml"), SCENARIO);
    }

    private static Scenario read(ResourceLoader files) {
        return new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("s.yaml", files, Overrides.none())
                .orThrow();
    }

    private Scenario unpacked(ProgramArchive archive) throws IOException {
        return read(archive.unpack(worker.resolve(archive.name()), "s.yaml", SCENARIO));
    }

    @Test
    void bringsTheHashedFilesToAMachineWithoutThem() throws IOException {
        Scenario original = read(ResourceLoader.folder(lab));
        ProgramVersion version = ProgramVersion.of(original).orElseThrow();
        ProgramArchive archive = ProgramArchive.pack(original, lab, worker);
        Files.delete(user.resolve("src/Main.java"));
        Files.delete(lab.resolve("data.txt"));

        Scenario there = unpacked(archive);

        assertEquals(2, version.files().size());
        assertEquals(version, ProgramVersion.of(there).orElseThrow());
        archive.requireSameIn(there);
    }

    @Test
    void refusesAMachineWithAnotherJdk() throws IOException {
        ProgramArchive packed = ProgramArchive.pack(read(ResourceLoader.folder(lab)), lab, worker);
        ProgramArchive archive = new ProgramArchive(packed.name(), packed.directory(), "Java 16.0.2", packed.files());
        Scenario there = unpacked(archive);

        String message = String.valueOf(assertThrows(ProgramException.class, () -> archive.requireSameIn(there))
                .getMessage());

        assertTrue(message.contains("Java 16.0.2") && message.contains(packed.languages()), message);
    }
}
