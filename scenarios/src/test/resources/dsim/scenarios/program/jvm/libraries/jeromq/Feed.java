import org.zeromq.*;

/** A subscriber, and a publisher of the seconds of the run. */
public class Feed {
    public static void main(String[] args) throws Exception {
        ZContext context = new ZContext();
        if (args[0].equals("server")) {
            ZMQ.Socket socket = context.createSocket(SocketType.PUB);
            socket.bind("tcp://*:5555");
            for (; ; Thread.sleep(500)) socket.send("second " + System.currentTimeMillis() / 1000 % 60);
        }
        ZMQ.Socket socket = context.createSocket(SocketType.SUB);
        socket.connect("tcp://server:5555");
        socket.subscribe("");
        while (true) System.out.println(socket.recvStr());
    }
}
