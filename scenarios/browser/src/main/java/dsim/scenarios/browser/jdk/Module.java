package dsim.scenarios.browser.jdk;

/// Replaces [java.lang.Module].
public final class Module {

    Module() {}

    public String getName() {
        return "";
    }
}
