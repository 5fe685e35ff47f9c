import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.*;
import java.util.stream.*;

public class Concurrency extends Probe {
    static volatile boolean flag;

    static class Slow {
        static final String VALUE;
        static final Thread READER = spawn(Concurrency::readSlow);

        static {
            attempt("initializer", () -> Thread.sleep(50));
            VALUE = "initialized";
        }

        Slow(int any) {}
    }

    static void readSlow() {
        new Slow(flag ? 1 : 2);
        System.out.println(Slow.VALUE);
    }

    static synchronized void fail() {
        throw new IllegalStateException("inside");
    }

    static void awaitState(Thread thread, Thread.State state) {
        while (thread.getState() != state) {
            Thread.yield();
        }
    }

    public static void main(String[] args) throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("shutdown hook")));
        show("main", () -> List.of(Thread.currentThread().getName(), Thread.currentThread().getThreadGroup().getName(), Thread.activeCount()));
        System.out.println(Arrays.toString(new Throwable().getStackTrace()));
        Object monitor = new Object();
        attempt("not the owner", monitor::notify);
        attempt("exception", Concurrency::fail);
        show("released", () -> Thread.holdsLock(Concurrency.class));
        Thread waiter = spawn(() -> {
            synchronized (monitor) {
                synchronized (monitor) {
                    monitor.wait();
                }
            }
        });
        awaitState(waiter, Thread.State.WAITING);
        synchronized (monitor) {
            waiter.interrupt();
            awaitState(waiter, Thread.State.BLOCKED);
        }
        waiter.join();
        show("ended", () -> List.of(waiter.isAlive(), waiter.getState(), new Thread().getState()));
        attempt("started twice", waiter::start);
        Thread subclass = new Thread() {
            @Override
            public synchronized void run() {
                attempt("inherited sleep", () -> sleep(20));
                flag = true;
            }
        };
        subclass.start();
        while (!flag) {}
        Thread.currentThread().interrupt();
        attempt("interrupted sleep", () -> Thread.sleep(1));
        Slow.READER.join();
        show("virtual thread", () -> {
            ExecutorService each = (ExecutorService) Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
            return each.submit(() -> new LinkedBlockingQueue<>().poll(20, TimeUnit.MILLISECONDS)).get();
        });
        show("pool", () -> {
            ExecutorService pool = Executors.newFixedThreadPool(4);
            Lock lock = new ReentrantLock();
            int[] sum = {0};
            IntStream.range(0, 12).forEach(i -> pool.submit(() -> {
                lock.lock();
                int before = sum[0];
                Thread.sleep(2, 500);
                sum[0] = before + i;
                lock.unlock();
                return null;
            }));
            pool.shutdown();
            return List.of(pool.awaitTermination(1, TimeUnit.MINUTES), sum[0]);
        });
        show("parallel", () -> IntStream.range(0, 1000).parallel().sum() + CompletableFuture.supplyAsync(() -> 1).get());
        show("timeout", () -> new CompletableFuture<>().orTimeout(20, TimeUnit.MILLISECONDS).get());
        show("timer", () -> {
            SynchronousQueue<String> queue = new SynchronousQueue<>();
            new Timer(true).schedule(new TimerTask() {
                @Override
                public void run() {
                    spawn(() -> queue.put("rang"));
                }
            }, 20);
            return queue.take();
        });
        show("barrier", () -> new CyclicBarrier(2).await(10, TimeUnit.MILLISECONDS));
        Thread main = Thread.currentThread();
        spawn(() -> {
            main.join();
            System.out.println("after main");
        });
    }
}
