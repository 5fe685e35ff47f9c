import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;

/// A member of a Bully election: the highest live one leads. Usage: java Bully ID MEMBERS
public final class Bully {

    private static final int BASE_PORT = 6000;
    private static final int NOBODY = 0;

    private final int id;
    private final int members;

    /// A single thread that does everything except receiving, so the fields need no lock.
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor();

    private int leader = NOBODY;
    private Future<?> victory;

    private Bully(int id, int members) {
        this.id = id;
        this.members = members;
    }

    public static void main(String[] args) throws IOException, ClassNotFoundException {
        new Bully(Integer.parseInt(args[0]), Integer.parseInt(args[1])).serve();
    }

    private void serve() throws IOException, ClassNotFoundException {
        try (ServerSocket server = new ServerSocket(BASE_PORT + id)) {
            worker.execute(this::elect);
            worker.scheduleWithFixedDelay(this::probe, 1000, 1000, MILLISECONDS);
            while (true) {
                try (Socket peer = server.accept()) {
                    Message message = (Message) new ObjectInputStream(peer.getInputStream()).readObject();
                    worker.execute(() -> onMessage(message));
                } catch (IOException _) {
                    // the sender has crashed
                }
            }
        }
    }

    private void onMessage(Message message) {
        switch (message.type()) {
            case ELECTION -> {
                send(message.from(), Message.Type.OK);
                if (leader != id) {
                    elect();
                }
            }
            case OK -> giveUp();
            case COORDINATOR -> {
                if (message.from() > id) {
                    giveUp();
                    follow(message.from());
                } else {
                    elect();
                }
            }
            case PROBE -> {
                if (leader != id) {
                    elect();
                }
            }
        }
    }

    /// Asks the higher members, and wins unless one of them answers in time.
    private void elect() {
        if (victory == null || victory.isDone()) {
            victory = worker.schedule(this::win, 500, MILLISECONDS);
            for (int higher = id + 1; higher <= members; higher++) {
                send(higher, Message.Type.ELECTION);
            }
        }
    }

    private void giveUp() {
        if (victory != null) {
            victory.cancel(false);
        }
    }

    private void win() {
        follow(id);
        for (int other = 1; other <= members; other++) {
            if (other != id) {
                send(other, Message.Type.COORDINATOR);
            }
        }
    }

    private void follow(int member) {
        if (leader != member) {
            leader = member;
            IO.println("Leader is " + leader);
        }
    }

    private void probe() {
        if (leader != NOBODY && leader != id && !send(leader, Message.Type.PROBE)) {
            elect();
        }
    }

    /// Returns whether the member was there.
    private boolean send(int member, Message.Type type) {
        try (Socket socket = new Socket("localhost", BASE_PORT + member);
                ObjectOutputStream out = new ObjectOutputStream(socket.getOutputStream())) {
            out.writeObject(new Message(type, id));
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
