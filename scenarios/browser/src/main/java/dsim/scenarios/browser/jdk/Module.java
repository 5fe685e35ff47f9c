package dsim.scenarios.browser.jdk;

/** Replaces {@link java.lang.Module}. */
public final class Module {

    Module() {}

    public String getName() {
        return "";
    }
}
