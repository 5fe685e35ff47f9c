package dsim.algorithms.bitcoin.chain;

import dsim.actor.ByteString;

/// The script of an input or output. It can be any sequence of bytes.
public record Script(ByteString bytes) {

    public static final Script EMPTY = new Script(ByteString.empty());

    /// Parses hexadecimal digits.
    ///
    /// @throws IllegalArgumentException if the text has another form
    public static Script ofHex(String digits) {
        return new Script(ByteString.ofHex(digits));
    }

    public int size() {
        return bytes.size();
    }

    /// The script in hexadecimal digits.
    @Override
    public String toString() {
        return bytes.toHex();
    }
}
