package dsim.scenarios.run.cluster;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.hash.Hashing;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.process.ProgramVersion;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// The files of a scenario's programs on their way to other machines. The archive has those that a record hashes, under
/// their absolute paths, so that relative paths between them hold.
///
/// @param name the name of the archive's file, which follows from its content
/// @param directory the one from which the paths of the scenario start
/// @param languages such as `Python 3.11.7`
/// @param files as in [ProgramVersion]
record ProgramArchive(String name, String directory, String languages, ImmutableMap<String, String> files)
        implements Serializable {

    /// Writes the archive of a scenario into a folder, unless it is there.
    static ProgramArchive pack(Scenario scenario, Path directory, Path folder) throws IOException {
        ProgramVersion version = ProgramVersion.of(scenario).orElseThrow();
        Set<Path> paths = ProgramVersion.pathsOf(scenario);
        String name = "dsim-programs-"
                + Hashing.sha256().hashString(paths + " " + version.files(), StandardCharsets.UTF_8) + ".zip";
        if (!Files.exists(folder.resolve(name))) {
            try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(folder.resolve(name)))) {
                for (Path path : paths) {
                    zip.putNextEntry(new ZipEntry(path.toString().substring(1) + (Files.isDirectory(path) ? "/" : "")));
                    if (Files.isRegularFile(path)) {
                        Files.copy(path, zip);
                    }
                }
            }
        }
        return new ProgramArchive(name, directory.toRealPath().toString(), version.languagesInWords(), version.files());
    }

    /// Unpacks the archive beside itself, once, and returns the loader of a scenario's text and of these files.
    ResourceLoader unpack(Path archive, String file, String definition) throws IOException {
        Path root = archive.resolveSibling(name + ".files").toAbsolutePath();
        extract(archive, root);
        return new ResourceLoader() {
            @Override
            public byte[] read(String path) throws IOException {
                return path.equals(file)
                        ? definition.getBytes(StandardCharsets.UTF_8)
                        : ResourceLoader.folder(root).read(inside(path));
            }

            @Override
            public Optional<String> locate(String path) {
                return ResourceLoader.folder(root).locate(inside(path));
            }

            @Override
            public boolean allowsPrograms() {
                return true;
            }
        };
    }

    private String inside(String path) {
        return Path.of(directory).resolve(path).normalize().toString().substring(1);
    }

    private static synchronized void extract(Path archive, Path root) throws IOException {
        if (Files.exists(root)) {
            return;
        }
        Path draft = Files.createTempDirectory(root.resolveSibling(""), "draft");
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Path target = draft.resolve(entry.getName()).normalize();
                if (!target.startsWith(draft.normalize())) {
                    throw new IOException("invalid entry " + entry.getName());
                }
                Files.createDirectories(entry.isDirectory() ? target : target.resolveSibling(""));
                if (!entry.isDirectory()) {
                    try (InputStream bytes = zip.getInputStream(entry)) {
                        Files.copy(bytes, target);
                    }
                }
            }
        }
        Files.move(draft, root, StandardCopyOption.ATOMIC_MOVE);
    }

    /// Checks that a scenario has the same programs on this machine.
    ///
    /// @throws ProgramException if its runs could differ
    void requireSameIn(Scenario scenario) {
        ProgramVersion here = ProgramVersion.of(scenario).orElseThrow();
        if (!here.languagesInWords().equals(languages)) {
            throw new ProgramException("a worker has " + here.languagesInWords() + ", but this machine has " + languages
                    + ", so their runs could differ: install the same version on all");
        }
        Set<String> hashes = ImmutableSet.copyOf(here.files().values());
        files.forEach((file, hash) -> {
            if (!hashes.contains(hash)) {
                throw new ProgramException("a worker does not find the file of group " + file
                        + ". Name it by a relative path without symbolic links");
            }
        });
    }
}
