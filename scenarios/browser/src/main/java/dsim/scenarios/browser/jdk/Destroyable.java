package dsim.scenarios.browser.jdk;

/// Replaces [javax.security.auth.Destroyable], which the keys of Bouncy Castle implement. No run destroys a key.
public interface Destroyable {}
