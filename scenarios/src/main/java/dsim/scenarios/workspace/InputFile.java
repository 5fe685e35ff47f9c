package dsim.scenarios.workspace;

import com.google.common.base.Suppliers;
import com.google.common.primitives.Shorts;
import dsim.reports.table.MalformedTextException;
import dsim.reports.table.SavedText;
import dsim.scenarios.yaml.FileBytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;

/// An input file named on the command line; `-` is standard input.
public final class InputFile implements dsim.algorithm.InputFile {

    private final Workspace workspace;
    private final String name;
    private final int mebibytesMax;
    private final String sense;

    /// The content, read only once because the file may be a pipe.
    private final Supplier<byte[]> content = Suppliers.memoize(this::read);

    private Optional<String> summary = Optional.empty();

    /// Creates an input file. It is read on demand.
    ///
    /// @param workspace provides the directory for relative names
    /// @param name the name as given
    /// @param mebibytesMax the maximum size of the file
    /// @param sense the expected content; completes the error message for an unreadable file
    public InputFile(Workspace workspace, String name, int mebibytesMax, String sense) {
        this.workspace = workspace;
        this.name = name;
        this.mebibytesMax = mebibytesMax;
        this.sense = sense;
    }

    @Override
    public String name() {
        return name;
    }

    /// The content as bytes.
    ///
    /// @throws UsageException if the file does not exist, is too large or cannot be read
    @Override
    public byte[] bytes() {
        return content.get();
    }

    @Override
    public void summarize(String read) {
        summary = Optional.of(read);
    }

    /// The reader's summary of the file.
    public Optional<String> summary() {
        return summary;
    }

    private byte[] read() {
        int most = mebibytesMax << 20;
        byte[] bytes;
        Path path = workspace.directory().resolve(name);
        // The shell may have connected standard input to a file, which no output may replace.
        workspace.inputs().read(name.equals("-") ? Path.of("/dev/stdin") : path);
        try {
            if (Files.isRegularFile(path) && Files.size(path) > most) {
                throw tooLarge();
            }
            bytes = name.equals("-") ? System.in.readNBytes(most + 1) : FileBytes.upTo(most + 1, path);
        } catch (OutOfMemoryError _) { // the size of a pipe is not known beforehand
            throw new UsageException(outOfMemory(name) + "; the limit is " + mebibytesMax + " MiB");
        } catch (NoSuchFileException _) {
            throw new UsageException("no such file: '" + name + "'; " + sense);
        } catch (IOException e) {
            throw new UsageException("'" + name + "' cannot be read: " + IoErrors.of(e));
        }
        if (bytes.length > most) {
            throw tooLarge();
        }
        return bytes;
    }

    /// Parses a file.
    ///
    /// @throws UsageException if Java has too little memory for it
    public static <T> T parsed(String name, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (OutOfMemoryError _) {
            throw new UsageException(outOfMemory(name));
        }
    }

    /// The complaint about a file for which Java has too little memory.
    public static String outOfMemory(String name) {
        return "'" + name + "' does not fit into memory: give Java more, such as DSIM_JAVA_OPTS=-Xmx4g";
    }

    private UsageException tooLarge() {
        return new UsageException("'" + name + "' has more than " + mebibytesMax + " MiB; " + sense);
    }

    @Override
    public Optional<byte[]> sibling(String other) {
        Path path = workspace.directory().resolve(name).resolveSibling(other);
        return Files.isRegularFile(path)
                ? Optional.of(new InputFile(workspace, path.toString(), mebibytesMax, sense).bytes())
                : Optional.empty();
    }

    /// The content as text, unpacked if it is compressed with gzip.
    ///
    /// @throws UsageException if the file does not exist, is too large, cannot be read or is not valid text
    @Override
    public String text() {
        return text(SavedText::decode);
    }

    /// The content as [#text()] returns it, for a format that has encodings of its own.
    public String text(Function<byte[], String> decoder) {
        return parsed(name, () -> decoded(name, unpacked(bytes()), decoder));
    }

    /// Decodes a file that has been read already.
    ///
    /// @throws UsageException if it is not valid text
    public static String decoded(String name, byte[] bytes) {
        return decoded(name, bytes, SavedText::decode);
    }

    private static String decoded(String name, byte[] bytes, Function<byte[], String> decoder) {
        try {
            return decoder.apply(bytes);
        } catch (MalformedTextException e) {
            throw new UsageException(name + ": " + e.getMessage());
        }
    }

    private byte[] unpacked(byte[] bytes) {
        if (bytes.length < 2 || Shorts.fromBytes(bytes[1], bytes[0]) != (short) GZIPInputStream.GZIP_MAGIC) {
            return bytes;
        }
        int most = mebibytesMax << 20;
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            byte[] plain = in.readNBytes(most + 1);
            if (plain.length > most) {
                throw tooLarge();
            }
            return plain;
        } catch (IOException _) {
            throw new UsageException("'" + name + "' is compressed with gzip, but damaged or incomplete");
        }
    }
}
