package dsim.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Figure;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import tools.jackson.databind.json.JsonMapper;

/// The figures of a live command show the real members of other programs, and the result of its answer.
class LiveFiguresIT {

    private static final String PATIENT = " --answer-within 5min --coordinator-within 10min --probe-after 20min";

    private final Path directory;
    private final Shell shell;

    LiveFiguresIT(@TempDir Path directory) {
        this.directory = directory;
        this.shell = Shell.in(directory);
    }

    private static String[] words(String line) {
        return line.split(" ", -1);
    }

    private Figure figure(String file) throws IOException {
        return Figure.read(directory.resolve(file));
    }

    /// The names of the lanes stand at the left edge.
    private static List<String> lanes(Figure figure) {
        return figure.all("text").stream()
                .filter(text -> text.getAttribute("text-anchor").equals("end") && Figure.number(text, "x") < 300)
                .map(Element::getTextContent)
                .toList();
    }

    @Test
    void drawsEachMemberOnceAndTheLeaderOfAnotherProgram() throws IOException {
        try (Running gcd = shell.start(words("serve gcd --port 0"));
                Running leader = shell.start(
                        words("live bully 127.0.0.1:" + gcd.port() + " --identity 300,3000000" + PATIENT))) {
            leader.prints("is the new coordinator");

            shell.runUntil(
                    "follows 300/3000000",
                    words("live bully 127.0.0.1:" + gcd.port() + " --identity 320,1234567 --svg ./" + PATIENT));
        }

        assertThat(lanes(figure("messages-between-the-nodes.svg"))).containsExactly("p1", "GCD", "300/3000000");
        assertThat(figure("roles-and-faults.svg").bars("300/3000000")).hasSize(1);
    }

    @Test
    void drawsTheCorrectionOfAClientAndOneLaneForItsCalls() throws IOException {
        Shell.Said client;
        try (Running server = shell.start(words("serve clock --port 0 --offset 1h --zone UTC --svg server.svg"))) {
            client = shell.run(
                    words("live cristian 127.0.0.1:" + server.port() + " --zone UTC --json --svg client.svg"));
        }

        client.assertSays(ExitCode.OK);
        double correction = JsonMapper.shared()
                .readTree(client.out())
                .at("/clock/totalCorrection")
                .asDouble();
        Figure chart = figure("client.svg");
        List<Element> paths = chart.all("path");
        double markY = Double.parseDouble(paths.getLast().getAttribute("d").split("[ m]", -1)[1]);
        double zeroY = Figure.number(chart.all("line").getFirst(), "y1");
        double pixelsPerSecond =
                (Figure.number(chart.text("1000"), "y") - Figure.number(chart.text("3000"), "y")) / 2000;
        assertThat((zeroY - markY) / pixelsPerSecond).isCloseTo(correction, within(10.0));
        assertThat(lanes(figure("server.svg"))).hasSize(2);
    }

    @Test
    void drawsTheCorrectionOfAMaster() throws IOException {
        try (Running master = shell.start(words("serve berkeley --port 0 --every 200ms --svg master.svg"))) {
            shell.runUntil("corrects", words("live berkeley 127.0.0.1:" + master.port() + " --offset=-40s"));
        }

        assertThat(figure("master.svg").texts()).contains("The clock before and after its correction");
        assertThat(figure("master.svg").prose()).containsPattern("back by (19|20)\\.");
    }

    @Test
    void namesThePeerOfASeedByTheAddressAtWhichItListens() throws IOException {
        String address;
        try (Running seed = shell.start(words("live gossip-seed --listen 127.0.0.1:0 --svg seed.svg"))) {
            Files.writeString(directory.resolve("config.txt"), "127.0.0.1:" + seed.port() + "\n");
            try (Running peer =
                    shell.start(words("live gossip-peer --listen 127.0.0.1:0 --seeds config.txt --dialect degrees"))) {
                address = "127.0.0.1:" + peer.port();
                peer.prints("has joined");
            }
        }

        assertThat(lanes(figure("seed.svg"))).containsExactly("seed", address);
    }

    @Test
    void drawsTheNeighbourOfARingMember() throws IOException {
        try (Running first = shell.start(words("live chord --port 0"))) {
            String neighbour = "127.0.0.1:" + first.port();

            shell.runUntil("successors " + neighbour, words("live chord --port 0 --svg ring.svg --join " + neighbour));

            assertThat(figure("ring.svg").texts()).containsOnlyOnce(neighbour);
        }
    }
}
