package dsim.scenarios.cli.output;

import com.google.common.io.ByteSource;
import com.google.common.io.FileBackedOutputStream;
import dsim.scenarios.workspace.IoErrors;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/// The content of an output, which is printed in pieces. A large content waits in a temporary file.
final class Spool implements Consumer<String>, AutoCloseable {

    private static final int MEMORY_BYTES = 8 << 20;

    private final FileBackedOutputStream spool = new FileBackedOutputStream(MEMORY_BYTES);

    @Override
    public void accept(String piece) {
        add(piece.getBytes(StandardCharsets.UTF_8));
    }

    void add(byte[] piece) {
        try {
            spool.write(piece);
        } catch (IOException e) {
            throw new UsageException("a temporary file could not be written: " + IoErrors.of(e));
        }
    }

    ByteSource bytes() {
        return spool.asByteSource();
    }

    @Override
    public void close() {
        try {
            spool.reset();
        } catch (IOException _) {
            // the system cleans its temporary directory
        }
    }
}
