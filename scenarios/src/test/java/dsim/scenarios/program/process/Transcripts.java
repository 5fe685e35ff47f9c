package dsim.scenarios.program.process;

import com.google.common.base.Splitter;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Programs;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.testkit.ScriptedNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Feeds written lines and messages to the rules of `watch`. Everything except the processes is real, and a run takes
/// milliseconds.
///
/// In a transcript, `" / "` separates the nodes of the group `p`. The first step of a node happens at 1 s. A comma
/// leads to the next second unless it follows a backslash, and `&` joins the steps of one moment. A step is a printed
/// line, or one of these:
///
/// - `a.log LINE` writes to a file, and `buffer a.log` opens a file as Java does.
/// - `> TEXT` and `> 0xDIGITS` send a datagram to p1. Node n has the port 6000 + n.
/// - `@ SECONDS` waits until that time, `nap SECONDS` sleeps, and `stall SECONDS` is a thread switch.
/// - `lock` and `unlock` use a lock that all nodes share.
/// - `exit STATUS` ends the process, and `-` does nothing.
public record Transcripts(Path directory) {

    /// Plays a transcript for 30 s.
    ///
    /// @param group further keys of the group
    /// @param rest further keys of the scenario
    public RunResult run(String transcript, String group, String rest) throws IOException {
        int count = Splitter.on(" / ").splitToList(transcript).size();
        return run(
                transcript,
                "{stop: {at: 30s}, nodes: {p: {python: p.py, count: " + count + ", " + group + "}}, " + rest + "}");
    }

    /// Plays a transcript in a whole scenario, whose groups run `p.py`. The transcript lists the nodes of all groups in
    /// order.
    public RunResult run(String transcript, String yaml) throws IOException {
        List<List<String>> nodes = Splitter.on(" / ")
                .splitToStream(transcript)
                .map(Transcripts::steps)
                .toList();
        Files.writeString(directory.resolve("p.py"), "");
        Scenario scenario = new ScriptedNodes(directory).read(yaml);
        return new SimulatedRun(scenario)
                .startProgramsWith(new Player(directory, nodes))
                .explain();
    }

    private static List<String> steps(String ofNode) {
        List<String> steps = new ArrayList<>();
        int second = 0;
        for (String moment : Splitter.onPattern("(?<!\\\\), ").split(ofNode)) {
            steps.add("@ " + ++second);
            steps.addAll(Splitter.on('&').trimResults().splitToList(moment.replace("\\,", ",")));
        }
        return steps;
    }

    private static final class Player implements Programs.Provider, Launcher.Session {
        private final Path directory;
        private final List<List<String>> nodes;
        private final List<String> names = new ArrayList<>();
        private final Set<TranscriptProcess> lockHolders = new HashSet<>();

        Player(Path directory, List<List<String>> nodes) {
            this.directory = directory;
            this.nodes = nodes;
        }

        @Override
        public Programs open(Scenario scenario) {
            ProgramNode.all(scenario).forEach(node -> names.add(node.name()));
            return new ProcessPrograms(scenario, (_, _) -> this);
        }

        @Override
        public NodeProcess start(Launcher.Start start) {
            int index = names.indexOf(start.node().name());
            return new TranscriptProcess(start, 6001 + index, nodes.get(index), lockHolders);
        }

        @Override
        public Path directory() {
            return directory;
        }

        @Override
        public String switchScope(ProgramNode node) {
            return "the transcript";
        }

        @Override
        public void close() {}
    }
}
