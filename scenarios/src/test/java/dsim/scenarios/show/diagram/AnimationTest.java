package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

/// `export --format animation`.
class AnimationTest {

    @TempDir
    private Path directory;

    /// The oracle is the event log.
    @Test
    void movesEachMessageWithoutAScript() throws Exception {
        Shell shell = Shell.in(directory);
        long ended = shell.run("run", "bully-coordinator-collapses", "--log", "json")
                .out()
                .lines()
                .filter(line -> line.matches(".*\"kind\": \"(deliver|drop)\".*"))
                .count();

        String text = shell.run("export", "bully-coordinator-collapses", "--format", "animation")
                .out();

        Document svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(text)));
        assertTrue(ended > 0);
        assertEquals(ended, svg.getElementsByTagName("animateMotion").getLength());
        assertEquals(0, svg.getElementsByTagName("script").getLength());
    }

    /// The path is that of figure 4 in the paper of Stoica et al.
    @Test
    void drawsWhatTheNodesKnow() {
        Shell shell = Shell.in(directory);

        shell.run("export", "chord-paper-ring", "--format", "animation")
                .assertSays(ExitCode.OK, ">id 42<", ">key 54<", "goes node 8 → node 42 → node 51 → node 56<");
        shell.run("export", "raft-leader-crash", "--format", "animation", "--from", "12s", "--to", "13s")
                .assertSays(ExitCode.OK, ">leader, term 3<", ">t3<");
    }

    @Test
    void hasAStyleForEachOfItsClasses() {
        String svg = Shell.in(directory)
                .run("export", "chord-paper-ring", "--format", "animation")
                .out();

        assertTrue(svg.contains("class='halo'"));
        Pattern.compile("class='(\\w+)'")
                .matcher(svg)
                .results()
                .forEach(name -> assertTrue(svg.contains("." + name.group(1) + " {"), name.group(1)));
    }

    @Test
    void refusesTooManyMessages() {
        Shell.in(directory)
                .run("export", "gossip-classroom", "--format", "animation")
                .assertSays(ExitCode.USAGE, "at most 3,000 messages", "--from");
    }
}
