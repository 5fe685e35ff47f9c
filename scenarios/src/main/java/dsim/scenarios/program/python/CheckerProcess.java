package dsim.scenarios.program.python;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.io.Resources;
import dsim.actor.Address;
import dsim.document.Status;
import dsim.fault.FaultReport;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.Message;
import dsim.scenarios.program.process.Directories;
import dsim.sim.socket.ProgramException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Calls the function {@code check(run)} of a user's file, in an ordinary Python process. See {@code call_checker.py}. */
record CheckerProcess(Checker<?> checker, Path directory) {

    private static final String SCRIPT = "call_checker.py";
    private static final int SECONDS_MAX = 60;

    /** By the exit status of the script. Any other status means that the checker is broken. */
    private static final ImmutableList<Status> RESULTS = ImmutableList.of(Status.PASS, Status.FAIL, Status.VACUOUS);

    /**
     * Calls the checker, and removes the directory.
     *
     * @param disks for each node, where its files and its working directory are
     * @throws ProgramException if it raises another exception than {@code AssertionError}, or does not end
     */
    Checker.Result call(
            List<Checker.Line> lines, List<Checker.Sent> messages, FaultReport faults, Map<String, Object> disks)
            throws IOException {
        try {
            Files.write(
                    directory.resolve(SCRIPT),
                    Resources.toByteArray(Resources.getResource(CheckerProcess.class, SCRIPT)));
            Files.writeString(
                    directory.resolve("run.json"),
                    JsonPrinter.line(ImmutableMap.of(
                            "lines",
                            Lists.transform(lines, line -> List.of(line.atNanos(), line.node(), line.text())),
                            "messages",
                            Lists.transform(messages, CheckerProcess::json),
                            "faults",
                            faults.lines().stream()
                                    .filter(line -> line.armedAtNanos().isPresent())
                                    .map(CheckerProcess::json)
                                    .toList(),
                            "nodes",
                            disks)));
            int status = execute();
            Path answer = directory.resolve("answer");
            if (!Files.exists(answer)) {
                throw broken("ended with status " + status + " before check(run) had returned");
            } else if (status >= RESULTS.size()) {
                throw broken(Files.readString(answer));
            }
            return new Checker.Result(RESULTS.get(status), Files.readString(answer));
        } finally {
            Directories.remove(directory);
        }
    }

    private static List<Object> json(Checker.Sent sent) {
        Message message = sent.message();
        return List.of(
                sent.atNanos(),
                sent.arrivedAtNanos().orElse(-1),
                message.sender(),
                message.receiver(),
                message.type(),
                message.content());
    }

    private static List<Object> json(FaultReport.Line fault) {
        return List.of(
                fault.armedAtNanos().orElseThrow(),
                fault.entry().lasting().map(Duration::toNanos).orElse(-1L),
                fault.entry().text(),
                Lists.transform(fault.nodes(), Address::host));
    }

    private int execute() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Interpreter.executable(),
                        "-B",
                        directory.resolve(SCRIPT).toString(),
                        checker.file())
                .directory(new File(checker.folder()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        ForkServer.setEnvironment(builder.environment(), 1);
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                throw broken("did not return within " + SECONDS_MAX + " s");
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw broken("was interrupted");
        } finally {
            process.destroyForcibly();
        }
    }

    private ProgramException broken(String how) {
        return new ProgramException("the checker " + checker.file() + " " + how);
    }
}
