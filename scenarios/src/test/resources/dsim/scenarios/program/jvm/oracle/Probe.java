import java.util.concurrent.Callable;

/** Prints what a call returns or throws. */
class Probe {
    interface Action {
        void run() throws Exception;
    }

    static void show(String name, Callable<Object> call) {
        try {
            System.out.println(name + ": " + call.call());
        } catch (Throwable e) {
            System.out.println(name + " threw " + e);
        }
    }

    static void attempt(String name, Action action) {
        show(name, () -> {
            action.run();
            return "done";
        });
    }

    static Thread spawn(Action action) {
        Thread thread = new Thread(() -> {
            try {
                action.run();
            } catch (Exception e) {
                System.out.println("a thread threw " + e);
            }
        });
        thread.start();
        return thread;
    }
}
