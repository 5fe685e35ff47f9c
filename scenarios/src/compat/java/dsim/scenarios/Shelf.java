package dsim.scenarios;

import dsim.scenarios.yaml.ResourceLoader;
import java.nio.file.Path;

/** @deprecated use {@link dsim.scenarios.model.Scenario#parse} */
@Deprecated(since = "0.2.0")
@FunctionalInterface
public interface Shelf extends ResourceLoader {

    static Shelf folder(Path folder) {
        return ResourceLoader.folder(folder)::read;
    }

    static Shelf only(String name, byte[] bytes) {
        return ResourceLoader.only(name, bytes)::read;
    }

    static Shelf empty() {
        return ResourceLoader.empty()::read;
    }
}
