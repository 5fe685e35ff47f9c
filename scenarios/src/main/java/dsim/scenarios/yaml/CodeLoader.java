package dsim.scenarios.yaml;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// A loader whose scenarios may use Java files. It reads each Java file once, so that a running command is not affected
/// if the user edits the file.
final class CodeLoader implements ResourceLoader {

    private final ResourceLoader files;
    private final CodeUse use;
    private final Map<String, byte[]> javaFiles = new HashMap<>();

    CodeLoader(ResourceLoader files, CodeUse use) {
        this.files = files;
        this.use = use;
    }

    @Override
    public synchronized byte[] read(String name) throws IOException {
        if (!name.endsWith(".java")) {
            return files.read(name);
        }
        byte[] bytes = javaFiles.get(name);
        if (bytes == null) {
            bytes = files.read(name);
            javaFiles.put(name, bytes);
        }
        return bytes.clone();
    }

    @Override
    public Optional<String> locate(String directory) {
        return files.locate(directory);
    }

    @Override
    public boolean allowsPrograms() {
        return files.allowsPrograms();
    }

    @Override
    public CodeUse codeUse() {
        return use;
    }
}
