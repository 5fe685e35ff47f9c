package dsim.node.start;

import static dsim.node.Hook.Place.BODY;
import static dsim.node.Hook.Place.ENTRY;

import dsim.node.AgentThreads;
import dsim.node.Behaviour;
import dsim.node.Channel;
import dsim.node.Clock;
import dsim.node.Edition;
import dsim.node.Entropy;
import dsim.node.Hook;
import dsim.node.Lines;
import dsim.node.Reports;
import dsim.node.Scheduler;
import dsim.node.StuckThreads;
import dsim.node.Switches;
import dsim.node.Terminal;
import dsim.node.disk.Disk;
import dsim.node.disk.FileOutput;
import dsim.node.disk.Syncs;
import dsim.node.net.Endpoint;
import dsim.node.net.Names;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The main class of a node's JVM: its start, the steps between which it is idle, and its exit. */
public final class Node {

    private Node() {}

    /** The first thread stays outside the program, and ends the JVM as the launcher of Java would. */
    public static void main(String[] unused) {
        Channel.send("started");
        Setup setup = new Setup();
        Thread self = Thread.currentThread();
        ThreadGroup system = self.getThreadGroup().getParent();
        self.setName("DestroyJavaVM");
        new Watchdog(system, setup.text("disk")).start();
        prepare(setup);
        awaitStep();
        MainThread main = new MainThread(system, setup.text("main"), setup.list("arguments"));
        main.start();
        Scheduler.await(() -> !hasUserThreads(self), Scheduler.NEVER);
        System.exit(main.status());
    }

    private static void prepare(Setup setup) {
        Edition.start(setup.number("edition"));
        AgentThreads.start(setup.isTrue("debugged"));
        Reports.start(setup.list("classes"), setup.text("cwd"), setup.text("cache"));
        Names.start(setup.text("host"), setup.text("ip"));
        Disk.mount(setup.text("disk"), setup.text("cwd"), setup.isTrue("shared"), setup.text("cache"));
        Disk.announcesSyncs = setup.isTrue("syncs");
        Syncs.setFlags(setup.number("truncating"), setup.number("synchronous"));
        Terminal.start();
        System.setProperty("java.class.path", ".");
        Uncaught.start(setup.list("hidden"));
        Scheduler.start(Node::idle);
        Entropy.start(setup.number("seed"));
        Clock.start(setup.number("started"));
        if (Edition.has(Behaviour.PORTABLE_JVM)) {
            Machine.start(setup);
        }
        if (Edition.has(Behaviour.STUCK_THREADS)) {
            StuckThreads.start();
        }
        if (setup.isTrue("asksAtLines")) {
            Lines.afterEach(new HaltIfDue());
        }
        if (setup.isTrue("preemptive")) {
            Switches.start(setup.number("seed"), setup.list("switches"));
        }
    }

    private static boolean hasUserThreads(Thread except) {
        for (Thread thread : Scheduler.threads()) {
            if (thread != except && !thread.isDaemon()) {
                return true;
            }
        }
        return false;
    }

    private static void idle(long deadline) {
        StuckThreads.onIdle();
        endStep("idle", deadline == Scheduler.NEVER ? -1 : deadline);
        awaitStep();
    }

    /**
     * Ends the step in the middle of a thread, if the latest line has set off a crash or pause of this node. Linking a lambda
     * could use up identity hashes, so that the fault would change the run before it begins.
     */
    private static final class HaltIfDue implements Runnable {
        @Override
        public void run() {
            if (!Channel.ask("halts").isEmpty()) {
                endStep("idle", 0);
                awaitStep();
            }
        }
    }

    private static void endStep(String command, long value) {
        Disk.settle();
        List<Object> words = new ArrayList<>(Endpoint.withUnreadData());
        words.add(0, value);
        Channel.send(command, words.toArray());
    }

    /** Applies dsim's events until it lets the program run. */
    private static void awaitStep() {
        String[] words = Channel.receive();
        while (!words[0].equals("run") && !words[0].equals("end")) {
            switch (words[0]) {
                case "typed" -> Terminal.onTyped(Channel.decode(words[1]));
                default -> Endpoint.onEvent(words);
            }
            words = Channel.receive();
        }
        Clock.beginStep(Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]));
        if (words[0].equals("end")) {
            throw reportThreads();
        }
    }

    private static Error reportThreads() {
        Terminal.SCREEN.endLine();
        StuckThreads.onEnd();
        Set<String> places = new LinkedHashSet<>();
        for (Thread thread : Scheduler.threads()) {
            places.add(Reports.portable(Reports.place(thread.getStackTrace())));
        }
        places.remove("");
        return Channel.sendLast("waiting", places.toArray());
    }

    /** Called after the shutdown hooks. */
    @Hook(at = ENTRY, of = "java/lang/Shutdown.halt")
    public static void onHalt(int status) {
        if (Scheduler.hasBaton() && !Channel.isBroken()) {
            FileOutput.endLines();
            Terminal.SCREEN.endLine();
            StuckThreads.onEnd();
            endStep("exit", status & 0xff);
            Channel.flush();
        }
    }

    /** Ctrl-C is meant for dsim, and just kills a node. */
    @Hook(at = BODY, of = "java/lang/Terminator.setup")
    public static void leaveSignalsAlone() {}
}
