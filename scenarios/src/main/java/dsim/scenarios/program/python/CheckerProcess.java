package dsim.scenarios.program.python;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.io.Resources;
import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import dsim.actor.Address;
import dsim.fault.FaultReport;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.DisturbedException;
import dsim.scenarios.program.Duty;
import dsim.scenarios.program.Message;
import dsim.scenarios.program.process.ProcessorLimit;
import dsim.sim.socket.ProgramException;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Calls the function `check(run)` of a user's file, in an ordinary Python process. See `call_checker.py`.
record CheckerProcess(Checker<?> checker, Path directory) {

    private static final String SCRIPT = "call_checker.py";
    private static final int SECONDS_MAX = 60;

    /// Java adds the number of a signal to this status if the signal has ended a process.
    private static final int SIGNALLED = 128;

    /// The status of the script if the checker has met a full disk.
    private static final int DISK_FULL = 4;

    /// Calls the checker.
    ///
    /// @param disks for each node, its command line, and where its files and its working directory are
    /// @throws ProgramException if it raises another exception than `AssertionError`, or does not end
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
                            disks,
                            "cells",
                            checker.cells())));
            try (OutputStream data = new BufferedOutputStream(Files.newOutputStream(directory.resolve("data")))) {
                for (Checker.Sent sent : messages) {
                    data.write(sent.message().data().toByteArray());
                }
            }
            int status = execute();
            Path answer = directory.resolve("answer");
            if (status > SIGNALLED) {
                throw new DisturbedException("the checker " + checker.file() + " was ended by signal "
                        + (status - SIGNALLED) + ", so the run has no result");
            } else if (status == DISK_FULL) {
                throw new DisturbedException(
                        "the checker " + checker.file()
                                + " has met a full disk on this machine, so the run has no result. Make room where the checker writes");
            } else if (!Files.exists(answer)) {
                throw broken("ended with status " + status + " before check(run) had returned");
            } else if (status != 0) {
                throw broken(Files.readString(answer));
            }
            ImmutableList<Duty> parts = JsonParser.array().from(Files.readString(answer)).stream()
                    .map(each -> Duty.parse((JsonObject) each))
                    .collect(ImmutableList.toImmutableList());
            Duty whole = parts.getFirst();
            return new Checker.Result(
                    whole.status(), whole.reason(), whole.atNanos(), whole.nodes(), parts.subList(1, parts.size()));
        } catch (JsonParserException _) {
            throw broken("left an answer that cannot be read");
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
                message.content(),
                message.isCut(),
                message.data().size());
    }

    private static List<Object> json(FaultReport.Line fault) {
        return List.of(
                fault.armedAtNanos().orElseThrow(),
                fault.entry().lasting().map(Duration::toNanos).orElse(-1L),
                fault.entry().text(),
                Lists.transform(fault.nodes(), Address::host),
                fault.entry().fault().kind().toString());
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
        Map<String, String> ofUser = ImmutableMap.copyOf(builder.environment());
        ForkServer.setEnvironment(builder.environment(), 1);
        Maps.filterKeys(ofUser, name -> !name.equals("PYTHONOPTIMIZE")) // it would remove each assert
                .forEach(builder.environment()::putIfAbsent);
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            if (!ProcessorLimit.awaitExit(process, Duration.ofSeconds(SECONDS_MAX), "the checker " + checker.file())) {
                throw broken("did not return within " + SECONDS_MAX + " s of processor time");
            }
            return process.exitValue();
        } catch (InterruptedException _) {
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
