package dsim.node.disk;

import dsim.node.Behaviour;
import dsim.node.Channel;
import dsim.node.Edition;
import dsim.node.Reports;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One use of a path by the program. The hooks that follow its translation, in the same system call, look at the latest one.
 *
 * @param given the path as the program has written it
 * @param absolute the path without links to the node's disk
 * @param name the path for reports
 * @param isOwn whether the file is the node's, and not the user's
 */
record Access(String given, Path absolute, String name, Path real, boolean isOwn, boolean isChange) {

    /** The folder of records. Programs must not see it, because it appears between a run and its replay. */
    private static final String RECORDS = "dsim-runs";

    /** The notes of this step. No other node runs during a step, so a note need not be repeated. */
    private static final Set<String> NOTED = new HashSet<>();

    private static @Nullable Access latest;

    /** The latest access; null if the latest path has not been translated. */
    static @Nullable Access latest() {
        return Disk.isActive() ? latest : null;
    }

    /** The real path for a path of the program. */
    static String translate(String given, boolean isChange) {
        if (!Disk.isActive()) {
            return given;
        } else if (given.isEmpty() || given.indexOf('\0') >= 0) {
            latest = null;
            return given;
        }
        Access access = Disk.apply(disk -> {
            Path absolute = disk.absolute(given);
            Path real = isChange ? disk.toWrite(absolute) : disk.toRead(absolute);
            if (isChange) {
                note("changes-file", absolute, real);
            } else if (!real.toFile().exists()) {
                note("seeks-file", absolute, real);
            }
            return new Access(given, absolute, disk.nameOf(given, absolute), real, disk.isOwn(real), isChange);
        });
        latest = access;
        return access.real.toString();
    }

    /** Lets dsim find the files that nodes try to share. */
    private static void note(String command, Path absolute, Path real) {
        if (NOTED.add(command + absolute)) {
            Channel.sendAhead(command, Channel.encode(absolute.toString()), Channel.encode(real.toString()));
        }
    }

    static void onEndOfStep() {
        NOTED.clear();
    }

    /** The real path for opening the file to read it. */
    String toOpen() {
        return Disk.apply(disk -> disk.toOpen(real)).toString();
    }

    /** Reports that the program has opened the file to read it. */
    void onRead() {
        note("seeks-file", absolute, real);
        String path = real.toString();
        if (path.equals("/dev/random") || path.equals("/dev/urandom")) {
            if (!isOpenedByJdk()) {
                Reports.warn(
                        path + " draws random numbers that do not follow from the seed, so the run may not replay");
            }
        } else if (path.equals("/dev/stdin") || path.equals("/dev/tty") || path.startsWith("/dev/fd/")) {
            throw Reports.unsupported("reading " + path + " in the place of System.in");
        } else if (Disk.apply(disk -> disk.isInput(real))) {
            if (!Edition.has(Behaviour.PORTABLE_JVM)) {
                Channel.sendDeferred();
            }
            Channel.sendAhead("read", Channel.encode(path));
        }
    }

    /** Whether the JDK itself opens the file. Its random generators open the devices, but {@code Entropy} keeps them from reading. */
    private static boolean isOpenedByJdk() {
        return Stream.of(new Throwable().getStackTrace())
                .anyMatch(frame -> frame.getClassName().startsWith("sun.security.provider."));
    }

    /** The names of a directory as the program sees them, in an order that does not depend on the file system. */
    static String[] visible(String[] names) {
        return Stream.of(names).filter(name -> !name.equals(RECORDS)).sorted().toArray(String[]::new);
    }
}
