import com.sun.net.httpserver.HttpServer;
import java.net.*;

/** Prints the header in which HttpURLConnection names the version of the JDK. */
public class Agent {
    public static void main(String[] args) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(8000), 0);
        server.createContext("/", exchange -> {
            System.out.println(exchange.getRequestHeaders().getFirst("User-Agent"));
            exchange.sendResponseHeaders(200, -1);
        });
        server.start();
        URI.create("http://localhost:8000/").toURL().openStream().close();
    }
}
