import java.nio.file.*;
import java.rmi.*;
import java.rmi.server.UnicastRemoteObject;
import java.util.*;
import java.util.logging.Logger;

/** Prints the clock after the JDK has opened jars and linked lambdas. */
public class Bank {
    public interface Clerk extends Remote { int deposit(int sum) throws RemoteException; }

    public static void main(String[] args) throws Exception {
        Logger.getLogger("bank").info(Set.of("a", "b", "c") + " " + ProcessHandle.current().pid() + " " + new Random().nextInt());
        if (args[0].equals("1")) {
            Clerk clerk = sum -> sum + 1;
            java.rmi.registry.LocateRegistry.createRegistry(1099).bind("clerk", UnicastRemoteObject.exportObject(clerk, 0));
        } else {
            Files.writeString(Path.of("log.txt"), ((Clerk) Naming.lookup("clerk")).deposit(5) + "\n");
        }
        System.out.println(System.nanoTime() + " " + System.getProperty("java.class.path"));
    }
}
