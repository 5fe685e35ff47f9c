import java.io.*;
import java.nio.channels.*;
import java.nio.file.*;
import java.nio.file.attribute.FileTime;
import java.util.*;
import java.util.stream.*;

public class Storage extends Probe {
    static List<String> tree() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("."))) {
            return files.map(Path::toString).filter(name -> !name.endsWith(".yaml")).sorted().toList();
        }
    }

    public static void main(String[] args) throws Exception {
        Path given = Path.of("given.txt");
        show("missing", () -> new FileReader("no/such.txt"));
        show("missing for nio", () -> Files.readString(Path.of("no/such.txt")));
        show("no directory", () -> new FileWriter("no/such.txt"));
        show("resource", () -> new String(Storage.class.getResourceAsStream("/given.txt").readAllBytes()).strip());
        Files.setLastModifiedTime(given, FileTime.fromMillis(5000));
        show("time", () -> given.toFile().lastModified());
        try (PrintWriter out = new PrintWriter(new FileWriter(given.toAbsolutePath().toFile(), true))) {
            out.println("more");
        }
        show("appended", () -> Files.readAllLines(given));
        show("kinds", () -> List.of(Files.isSymbolicLink(Path.of("Probe.java")), Files.isRegularFile(Path.of("Probe.java"), LinkOption.NOFOLLOW_LINKS), given.toRealPath().equals(given.toAbsolutePath())));
        show("directories", () -> List.of(new File("a/b").mkdirs(), new File("a/b").mkdirs(), new File("a").delete(), new File("a/new").createNewFile()));
        Files.copy(given, Path.of("a/b/copy"));
        Files.move(Path.of("Probe.java"), Path.of("a/moved"));
        show("exists", () -> Files.createFile(Path.of("a/moved")));
        show("renamed", () -> List.of(new File("a/b").renameTo(new File("c")), new File("c/copy").length(), new File("Storage.java").delete()));
        show("tree", Storage::tree);
        try (RandomAccessFile file = new RandomAccessFile("given.txt", "rw"); FileLock lock = file.getChannel().lock()) {
            file.seek(1);
            file.write('I');
            file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 1).put((byte) 'G');
            file.setLength(5);
        }
        show("patched", () -> Files.readString(given));
        File temporary = File.createTempFile("oracle", null);
        try (ObjectOutputStream out = new ObjectOutputStream(new FileOutputStream(temporary))) {
            out.writeObject(new ArrayList<>(List.of(1, 2)));
        }
        show("object", () -> List.of(new ObjectInputStream(new FileInputStream(temporary)).readObject(), temporary.delete(), temporary.exists()));
        new PrintStream(new FileOutputStream(FileDescriptor.out), true).println("by descriptor");
    }
}
