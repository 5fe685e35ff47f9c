package dsim.scenarios.cli;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.Uninterruptibles;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.program.jvm.JdkNotices;
import dsim.scenarios.program.python.Interpreter;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.spi.ToolProvider;

/// The command `dsim` for Java programs, which get it from `ToolProvider.findFirst("dsim")`. Several threads may call
/// it at once.
///
/// An interrupt of the calling thread acts as Ctrl-C. The command runs on a thread of its own, because an interrupt
/// would close the files that the command still has to write.
public final class DsimTool implements ToolProvider {

    @Override
    public String name() {
        return "dsim";
    }

    @Override
    public int run(PrintWriter out, PrintWriter err, String... args) {
        String[] arguments = List.of(args).toArray(String[]::new); // refuses null, as the interface demands
        CompletableFuture<Void> interrupt = new CompletableFuture<>();
        Console console = Console.ofCaller(out, err, interrupt);
        FutureTask<Integer> exitCode = new FutureTask<>(() -> execute(console, arguments));
        Thread command = new Thread(exitCode, "dsim");
        command.start();
        try {
            command.join();
        } catch (InterruptedException _) {
            interrupt.complete(null);
            Uninterruptibles.joinUninterruptibly(command);
            Thread.currentThread().interrupt();
        }
        return Objects.requireNonNull(Futures.getUnchecked(exitCode));
    }

    private static int execute(Console console, String[] arguments) {
        JdkNotices.sendTo(console.err()::println);
        Interpreter.retain(Thread.currentThread());
        try {
            return Main.run(console, arguments);
        } finally {
            Interpreter.release(Thread.currentThread());
            Interpreter.shutDown();
        }
    }
}
