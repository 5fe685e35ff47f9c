package dsim.node.start;

import static dsim.node.Hook.Place.ARGUMENT;
import static dsim.node.Hook.Place.BODY;
import static dsim.node.Hook.Place.RESULT;

import dsim.node.Hook;
import dsim.node.disk.Disk;

/** Lets a security manager of the program work, and hides the runtime from it. Release 24 has removed security managers. */
public final class Permissions {

    private Permissions() {}

    /** The rewritten classes of the program call the runtime, whose packages are not exported to all. */
    @Hook(at = ARGUMENT, of = "java/lang/SecurityManager.checkPackageAccess", until = 23, firstEdition = 4)
    public static String asPublicPackage(String name) {
        return name.startsWith("dsim.node") ? "java.lang" : name;
    }

    /** A manager that overrides its checks would see the real paths, whatever the privileges are. */
    @Hook(
            at = RESULT,
            of = "java/lang/System.allowSecurityManager",
            in = "java/lang/System",
            until = 23,
            firstEdition = 4)
    public static boolean isManaged(boolean isAllowed) {
        return isAllowed && !Disk.isInside();
    }

    /** A permission for a range of ports is compared with the ephemeral ports, which on a node are the same as on Linux. */
    @Hook(at = BODY, of = "sun/net/PortConfig.getLower0", until = 23, firstEdition = 5)
    public static int firstEphemeralPort() {
        return 32_768;
    }

    @Hook(at = BODY, of = "sun/net/PortConfig.getUpper0", until = 23, firstEdition = 5)
    public static int lastEphemeralPort() {
        return 60_999;
    }
}
