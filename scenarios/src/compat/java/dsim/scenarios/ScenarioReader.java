package dsim.scenarios;

import java.nio.charset.StandardCharsets;

/** @deprecated use {@link dsim.scenarios.model.Scenario#parse} */
@Deprecated(since = "0.2.0")
public record ScenarioReader(Catalogue catalogue) {

    public Reading read(String file, String yaml) {
        return read(file, Shelf.only(file, yaml.getBytes(StandardCharsets.UTF_8)), Overrides.none());
    }

    public Reading read(String file, Shelf shelf, Overrides overrides) {
        return new Compilation(catalogue).read(file, shelf, overrides);
    }
}
