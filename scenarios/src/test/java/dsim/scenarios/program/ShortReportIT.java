package dsim.scenarios.program;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a run shows of a program that has no checks.
@Tag("proof")
class ShortReportIT {

    @Test
    void listsLastLinesInTheOrderOfTheScenario(@TempDir Path directory) throws IOException {
        PythonLab lab = new PythonLab(directory);
        lab.write("hi.py", "print('hi')");
        lab.write("s.yaml", "stop: {at: 1s}\nnodes: {server: {python: hi.py}, p: {python: hi.py, count: 10}}");

        lab.dsim("run s.yaml --brief").assertSays(0, "server hi p1 hi p2 hi", "p9 hi p10 hi");
    }

    @Test
    void hasLastLinesAndRemoteMethodsAndTheLogHasTheirResults(@TempDir Path directory) throws IOException {
        JavaLab lab = new JavaLab(directory);
        lab.write("Kv.java", """
                import java.rmi.*;
                public class Kv {
                    public interface Api extends Remote {
                        void put(int value) throws RemoteException;
                        String get() throws RemoteException;
                    }
                    static class Server extends java.rmi.server.UnicastRemoteObject implements Api {
                        int held;
                        Server() throws RemoteException {}
                        public void put(int value) { held = value; }
                        public String get() { return "holds-" + held; }
                    }
                    public static void main(String[] args) throws Exception {
                        java.rmi.registry.LocateRegistry.createRegistry(1099).rebind("kv", new Server());
                        Api api = (Api) Naming.lookup("//localhost/kv");
                        for (int i = 0; i < 5; i++) { api.put(i); Thread.sleep(500); System.out.println(api.get().length() + i); }
                    }
                }
                """);
        lab.write("s.yaml", "stop: {at: 10s}\nnodes: {a: {java: Kv.java}}");

        Shell.Said said = lab.dsim("run s.yaml --brief --log json --out run");

        said.assertSays(0, "Last lines a 11");
        String report = said.out().replace('\u00a0', ' ');
        assertTrue(report.contains("5 put") && report.contains("5 get"), report);
        assertFalse(report.contains("Return"), report);
        assertTrue(Files.readString(directory.resolve("run/events.jsonl")).contains("holds-4"));
    }
}
