import java.io.*;
import java.lang.management.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.stream.*;

/** Prints what differs between real JVMs, and must follow from the seed alone. */
public class Machine {
    enum Role { LEADER, FOLLOWER }

    record Pair(Object left, Role right) {}

    public static void main(String[] args) throws Exception {
        Logger.getLogger("lab").info("started");
        Runnable lambda = () -> {};
        List<Object> objects = List.of(new Object(), new Machine(), new int[0], lambda, Role.LEADER, TimeUnit.DAYS, Machine.class,
                String.class, Thread.currentThread(), Machine.class.getClassLoader(), Machine.class.getModule(), new Pair(new Object(), Role.FOLLOWER));
        System.out.println(objects.stream().map(Object::hashCode).toList() + " " + System.identityHashCode("text") + " " + lambda + " " + lambda.getClass());
        System.out.println(Set.of(1, 2, 3, 4, 5) + " " + System.nanoTime() + " " + ProcessHandle.current().pid());
        System.out.println(Machine.class.getResource("given.txt").hashCode() + " " + System.getProperty("java.class.path").hashCode());
        System.out.println(new File("given.txt").toURI() + " " + Path.of("..").toRealPath().toUri() + " " + new File(".").getUsableSpace());
        Stream.of("user.dir", "user.home", "user.name", "java.home", "os.version").forEach(key -> System.out.println(System.getProperty(key)));
        Files.writeString(Path.of("../above.txt"), "written\n");
        for (Class<?> type : List.of(Pair.class, String.class, Thread.class, TreeMap.class, Deprecated.class, Map.class)) {
            Stream.<Object[]>of(type.getDeclaredMethods(), type.getMethods(), type.getDeclaredConstructors(), type.getConstructors(),
                            type.getDeclaredFields(), type.getFields(), type.getDeclaredClasses(), type.getNestMembers(), type.getAnnotations(),
                            type.getRecordComponents(), java.beans.Introspector.getBeanInfo(type).getMethodDescriptors())
                    .forEach(members -> System.out.println(type + " " + Arrays.toString(members).hashCode()));
        }
        System.out.println(Stream.of(Machine.class.getClassLoader().getDefinedPackages()).toList());
        var server = ManagementFactory.getPlatformMBeanServer();
        for (var name : new TreeSet<>(server.queryNames(new javax.management.ObjectName("java.lang:*"), null))) {
            for (var attribute : Stream.of(server.getMBeanInfo(name).getAttributes()).map(each -> each.getName()).sorted().toList()) {
                try {
                    if (!attribute.equals("SystemProperties")) {
                        System.out.println(name + " " + attribute + " " + Arrays.deepToString(new Object[] {server.getAttribute(name, attribute)}));
                    }
                } catch (RuntimeException unsupported) {
                    System.out.println(name + " " + attribute);
                }
            }
        }
        Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(true, true)).forEach(System.out::println);
    }
}
