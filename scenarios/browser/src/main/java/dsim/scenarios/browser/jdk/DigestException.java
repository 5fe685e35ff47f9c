package dsim.scenarios.browser.jdk;

import java.security.GeneralSecurityException;

/// Replaces [java.security.DigestException].
public final class DigestException extends GeneralSecurityException {

    private static final long serialVersionUID = 1;

    private DigestException() {}
}
