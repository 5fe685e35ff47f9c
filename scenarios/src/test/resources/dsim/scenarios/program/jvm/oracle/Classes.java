import java.io.*;
import java.lang.invoke.MethodHandles;
import java.net.*;
import java.nio.ByteBuffer;
import java.nio.file.*;
import java.util.*;
import java.util.function.*;

/** Defines, lists and initializes classes. */
public class Classes extends Probe {
    static class Account implements Serializable {
        int balance;

        public synchronized void deposit(int amount) { balance += amount; }
    }

    /** It uses a monitor, the clock and a file, all of which must be simulated. */
    public static class Job extends Thread {
        public synchronized void run() {
            try {
                long began = System.nanoTime();
                wait(50);
                Files.writeString(Path.of("job.txt"), "waited " + (System.nanoTime() - began >= 50_000_000));
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }

    static class Loader extends ClassLoader {
        Class<?> define(byte[] bytes) { return defineClass(null, bytes, 0, bytes.length); }

        Class<?> define(ByteBuffer bytes) { return defineClass("Classes$Job", bytes, null); }
    }

    static String slowly(String value) {
        try {
            Thread.sleep(50);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return value;
    }

    static class Base { static final String NAME = slowly("base"); }

    static class Derived extends Base { public String toString() { return NAME; } }

    static class Named { static final String NAME = slowly("named"); }

    static class Created { static final String NAME = slowly("created"); public String toString() { return NAME; } }

    static class Referenced { static final String NAME = slowly("referenced"); static String name() { return NAME; } }

    static class Built { static final String NAME = slowly("built"); public String toString() { return NAME; } }

    static class Starter {
        static final Thread THREAD = spawn(() -> System.out.println("started by an initializer: " + Starter.NAME));
        static final String NAME = slowly("starter");
    }

    static String runJob(Class<?> type) throws Exception {
        Thread job = (Thread) type.getConstructor().newInstance();
        job.start();
        job.join();
        String result = Files.readString(Path.of("job.txt"));
        Files.delete(Path.of("job.txt"));
        return result;
    }

    static void twice(String name, java.util.concurrent.Callable<Object> call) throws Exception {
        Thread other = spawn(() -> show(name, call));
        show(name, call);
        other.join();
    }

    public static void main(String[] args) throws Exception {
        byte[] job = Classes.class.getResourceAsStream("Classes$Job.class").readAllBytes();
        show("from bytes", () -> runJob(new Loader().define(job)));
        show("from a buffer", () -> runJob(new Loader().define(ByteBuffer.allocateDirect(job.length).put(job).flip())));
        show("hidden", () -> runJob(MethodHandles.lookup().defineHiddenClass(job, true).lookupClass()));
        show("by a lookup", () -> runJob(MethodHandles.lookup().defineClass(job)));
        URL classes = Classes.class.getProtectionDomain().getCodeSource().getLocation();
        show("by a URL", () -> runJob(new URLClassLoader(new URL[] {classes}, null).loadClass("Classes$Job")));
        show("garbage", () -> {
            try {
                return new Loader().define(new byte[20]);
            } catch (ClassFormatError e) {
                return "refused";
            }
        });
        show("listed", () -> Arrays.asList(new File(classes.toURI()).list()).contains("Classes$Account.class"));
        show("resource", () -> Files.readString(Path.of(Classes.class.getResource("given.txt").toURI())).strip());
        show("version", () -> ObjectStreamClass.lookup(Account.class).getSerialVersionUID());

        twice("superclass", () -> new Derived());
        twice("by name", () -> Class.forName("Classes$Named").getSimpleName());
        twice("by reflection", () -> Created.class.getDeclaredConstructor().newInstance());
        twice("by a reference", Referenced::name);
        twice("by a constructor reference", Built::new);
        Starter.THREAD.join();

        attempt("event", () -> new jdk.jfr.Event() {}.commit());
    }
}
