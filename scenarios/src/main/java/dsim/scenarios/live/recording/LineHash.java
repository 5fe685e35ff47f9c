package dsim.scenarios.live.recording;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// A hash of all lines of a recording. The last line carries it, so that a replay notices a change of any value.
final class LineHash {

    private static final String FIELD = "sha256";
    private static final String END = ",\"" + FIELD + "\": \"";

    /// The fields of the last line in recordings without a hash.
    private static final int OTHER_FIELDS = 4;

    private HashCode hash = HashCode.fromInt(0);

    /// Adds a line. Of the last one, the hash itself does not count.
    void add(String line) {
        int end = line.startsWith("{\"ended\"") ? line.indexOf(END) : -1;
        hash = Hashing.sha256()
                .newHasher()
                .putBytes(hash.asBytes())
                .putString(end < 0 ? line : line.substring(0, end) + "}", StandardCharsets.UTF_8)
                .hash();
    }

    /// The last line with the hash; it has been added.
    String signed(String last) {
        return last.substring(0, last.length() - 1) + END + hash + "\"}";
    }

    /// Whether the last line carries the hash of the lines that were added.
    boolean isIn(Map<?, ?> last, boolean isRequired) {
        Object recorded = last.get(FIELD);
        return recorded == null ? !isRequired && last.size() == OTHER_FIELDS : recorded.equals(hash.toString());
    }
}
