package dsim.scenarios.program.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// A copy of the bytes of a file. Blocks of zeros, as in a preallocated log, take no memory.
final class FileContent {

    static final FileContent EMPTY = new FileContent(0);

    private static final int SECTOR = 512;
    private static final int BLOCK = 1 << 15;
    private static final byte[] ZEROS = new byte[BLOCK];

    private final long size;

    /// The blocks by their offsets. The last block of the file may be shorter than the others.
    private final Map<Long, byte[]> blocks = new TreeMap<>();

    private FileContent(long size) {
        this.size = size;
    }

    static FileContent of(FileChannel file) throws IOException {
        FileContent content = new FileContent(file.size());
        ByteBuffer block = ByteBuffer.allocate(BLOCK);
        for (long start = 0; start < content.size; start += BLOCK) {
            int length = Math.max(0, file.read(block.clear(), start));
            if (!Arrays.equals(block.array(), 0, length, ZEROS, 0, length)) {
                content.blocks.put(start, Arrays.copyOf(block.array(), length));
            }
        }
        return content;
    }

    FileContent prefix(long length) {
        FileContent prefix = new FileContent(length);
        blocks.forEach((start, block) -> {
            if (start < length) {
                prefix.blocks.put(start, Arrays.copyOf(block, (int) Math.min(block.length, length - start)));
            }
        });
        return prefix;
    }

    long size() {
        return size;
    }

    /// The number of changed or appended bytes in each sector that has some, by its offset. Preallocated blocks do not
    /// count.
    NavigableMap<Long, Integer> changesSince(FileContent old) {
        NavigableMap<Long, Integer> changes = new TreeMap<>();
        for (long start = 0; start < size; start += BLOCK) {
            byte[] before = old.blocks.getOrDefault(start, ZEROS);
            byte[] after = blocks.getOrDefault(start, ZEROS);
            if (!Arrays.equals(before, after)) {
                for (int i = 0; i < Math.min(BLOCK, size - start); i++) {
                    if (start + i >= old.size || before[i] != after[i]) {
                        changes.merge(start + i - i % SECTOR, 1, Integer::sum);
                    }
                }
            }
        }
        return changes;
    }

    /// Replaces the bytes of a file from an offset on.
    void writeTo(FileChannel file, long offset) throws IOException {
        file.truncate(offset);
        for (Map.Entry<Long, byte[]> block : blocks.entrySet()) {
            ByteBuffer bytes = ByteBuffer.wrap(block.getValue());
            bytes.position(Math.clamp(offset - block.getKey(), 0, bytes.limit()));
            while (bytes.hasRemaining()) {
                file.write(bytes, block.getKey() + bytes.position());
            }
        }
        if (file.size() < size) {
            file.write(ByteBuffer.allocate(1), size - 1);
        }
    }
}
