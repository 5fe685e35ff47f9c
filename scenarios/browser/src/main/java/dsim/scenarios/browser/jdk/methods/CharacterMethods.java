package dsim.scenarios.browser.jdk.methods;

/// Replaces methods of [Character].
public final class CharacterMethods {

    private CharacterMethods() {}

    public static String toString(int codePoint) {
        return new String(Character.toChars(codePoint));
    }
}
