import com.sun.net.httpserver.HttpServer;
import java.io.*;
import java.net.*;
import java.net.http.*;
import java.rmi.*;
import java.rmi.registry.*;
import java.rmi.server.*;
import java.security.*;
import java.util.*;
import java.util.logging.*;

public class Services extends Probe {
    public interface Divider extends Remote {
        int divide(int a, int b) throws RemoteException;
    }

    public static void main(String[] args) throws Exception {
        System.setProperty("java.rmi.server.hostname", "127.0.0.1");
        System.setProperty("java.util.logging.SimpleFormatter.format", "%2$s %4$s %5$s%n");
        Logger.getGlobal().warning("logged");
        int[] port = {0};
        Registry registry = LocateRegistry.createRegistry(0, null, any -> {
            ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            port[0] = socket.getLocalPort();
            return socket;
        });
        Divider divider = (a, b) -> a / b;
        String url = "//127.0.0.1:" + port[0] + "/";
        Naming.bind(url + "divider", UnicastRemoteObject.exportObject(divider, 0));
        Divider stub = (Divider) Naming.lookup(url + "divider");
        show("call", () -> stub.divide(6, 3));
        show("remote exception", () -> stub.divide(6, 0));
        show("not bound", () -> Naming.lookup(url + "other"));
        UnicastRemoteObject.unexportObject(divider, true);
        UnicastRemoteObject.unexportObject(registry, true);

        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/echo", exchange -> {
            byte[] body = (exchange.getRequestMethod() + " " + new String(exchange.getRequestBody().readAllBytes())).getBytes();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        URI home = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest post = HttpRequest.newBuilder(home.resolve("/echo")).POST(HttpRequest.BodyPublishers.ofString("hello")).build();
        show("client", () -> client.send(post, HttpResponse.BodyHandlers.ofString()).body());
        show("connection", () -> ((HttpURLConnection) home.resolve("/other").toURL().openConnection()).getResponseCode());
        server.stop(0);

        KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        byte[] signed = signature.sign();
        signature.initVerify(keys.getPublic());
        show("signature", () -> signature.verify(signed));
        show("classes of the desktop", () -> List.of(new java.awt.Point(1, 2), java.awt.Color.RED));
        show("process", () -> java.lang.management.ManagementFactory.getRuntimeMXBean().getName().startsWith(ProcessHandle.current().pid() + "@"));
    }
}
