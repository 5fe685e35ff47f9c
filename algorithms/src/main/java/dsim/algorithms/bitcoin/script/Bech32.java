package dsim.algorithms.bitcoin.script;

import com.google.common.io.BaseEncoding;
import dsim.actor.ByteString;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The encoding of witness addresses: version 0 as Bech32 (BIP 173), others as Bech32m (BIP 350).
final class Bech32 {

    private static final String LETTERS = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private static final int[] GENERATOR = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3};
    private static final int MARK_OF_VERSION_0 = 1;
    private static final int MARK_OF_OTHERS = 0x2bc830a3;
    private static final int CHECKSUM = 6;
    private static final int LENGTH_MAX = 90;
    private static final int BITS = 5;

    /// The usual encoding of five bits each, with other digits.
    private static final BaseEncoding BASE32 = BaseEncoding.base32().omitPadding();

    private static final String DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    private Bech32() {}

    /// The address of a witness program.
    static String print(String prefix, WitnessProgram witness) {
        StringBuilder letters = new StringBuilder();
        letters.append(LETTERS.charAt(witness.version()));
        letters.append(translated(BASE32.encode(witness.program().toByteArray()), DIGITS, LETTERS));
        int checksum = polymod(prefix, letters + "q".repeat(CHECKSUM)) ^ mark(witness.version());
        for (int i = CHECKSUM - 1; i >= 0; i--) {
            letters.append(LETTERS.charAt(checksum >>> (BITS * i) & 31));
        }
        return prefix + "1" + letters;
    }

    /// Whether a text starts like an address with this prefix.
    static boolean beginsWith(String prefix, String text) {
        return text.toLowerCase(Locale.ROOT).startsWith(prefix + "1");
    }

    /// Parses an address.
    ///
    /// @param text starts with the prefix
    /// @throws IllegalArgumentException if the text is invalid
    static WitnessProgram parse(String prefix, String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (!lower.equals(text) && !text.toUpperCase(Locale.ROOT).equals(text)) {
            throw new IllegalArgumentException("it mixes lower and upper case");
        } else if (text.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("it is too long: " + text.length() + " characters");
        }
        String letters = lower.substring(prefix.length() + 1);
        for (int i = 0; i < letters.length(); i++) {
            if (LETTERS.indexOf(letters.charAt(i)) < 0) {
                throw new IllegalArgumentException(
                        "'" + letters.charAt(i) + "' at place " + (prefix.length() + i + 2) + " is not allowed");
            }
        }
        int version = letters.length() > CHECKSUM ? LETTERS.indexOf(letters.charAt(0)) : -1;
        if (version < 0 || polymod(prefix, letters) != mark(version)) {
            throw new IllegalArgumentException("its checksum is wrong, check for missing characters");
        } else if (version > 16) {
            throw new IllegalArgumentException("there is no witness version " + version);
        }
        ByteString program = program(letters.substring(1, letters.length() - CHECKSUM));
        boolean hasLength = version == 0
                ? Scripts.isHash160(program) || Scripts.isHash256(program)
                : program.size() >= 2 && program.size() <= 40;
        if (!hasLength) {
            throw new IllegalArgumentException(
                    "its program has " + program.size() + " bytes, which version " + version + " does not allow");
        }
        return new WitnessProgram(version, program);
    }

    private static ByteString program(String letters) {
        String digits = translated(letters, LETTERS, DIGITS);
        if (!BASE32.canDecode(digits) || !BASE32.encode(BASE32.decode(digits)).equals(digits)) {
            throw new IllegalArgumentException("its last character has extra bits");
        }
        return ByteString.of(BASE32.decode(digits));
    }

    private static String translated(String text, String from, String to) {
        return text.chars()
                .mapToObj(each -> String.valueOf(to.charAt(from.indexOf(each))))
                .collect(Collectors.joining());
    }

    private static int mark(int version) {
        return version == 0 ? MARK_OF_VERSION_0 : MARK_OF_OTHERS;
    }

    private static int polymod(String prefix, String letters) {
        IntStream values = Stream.of(
                        prefix.chars().map(each -> each >>> BITS),
                        IntStream.of(0),
                        prefix.chars().map(each -> each & 31),
                        letters.chars().map(LETTERS::indexOf))
                .flatMapToInt(part -> part);
        int state = 1;
        for (int value : values.toArray()) {
            state = step(state, value);
        }
        return state;
    }

    private static int step(int before, int value) {
        int top = before >>> 25;
        int state = (before & 0x1ffffff) << BITS ^ value;
        for (int i = 0; i < GENERATOR.length; i++) {
            state ^= (top >>> i & 1) == 0 ? 0 : GENERATOR[i];
        }
        return state;
    }
}
