package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/// The page of a live run draws what has happened on the sockets.
class LivePagesIT extends WithVisitor {

    /// A GCD that lists two stronger members. One of them is dead, and the other answers only after the caller has hung
    /// up.
    private static final String CLASSMATES = """
            import pickle, socket, threading
            gcd, slow, dead = socket.create_server(('127.0.0.1', 0)), socket.create_server(('127.0.0.1', 0)), socket.socket()
            dead.bind(('127.0.0.1', 0))
            def answer_late():
                while True:
                    with slow.accept()[0] as call:
                        request = b''.join(iter(lambda: call.recv(4096), b''))
                        if b'ELECTION' in request:
                            call.sendall(pickle.dumps(('OK', None)))
            threading.Thread(target=answer_late, daemon=True).start()
            print(gcd.getsockname()[1], flush=True)
            while True:
                with gcd.accept()[0] as call:
                    identity, address = pickle.load(call.makefile('rb'))[1]
                    call.sendall(pickle.dumps({identity: address, (300, 3000000): slow.getsockname(), (301, 3000001): dead.getsockname()}))
            """;

    private String count(String words) {
        visitor.type("[type=search]", words + Keys.ENTER);
        return visitor.read("text('output')");
    }

    private void openDiagramAsPicture() throws IOException {
        visitor.visit(visitor.save(visitor.find(".tools [title*=drawing]"), "svg")
                .toUri()
                .toString());
    }

    @Test
    void aStudentsMessagesHaveHeadsAndALateOkHasItsType() throws IOException, InterruptedException {
        Path script = Files.writeString(directory.resolve("classmates.py"), CLASSMATES);
        Process others = new ProcessBuilder("python3", script.toString()).start();
        try {
            String port = others.inputReader().readLine();
            visitor.open("live bully 127.0.0.1:" + port
                    + " --identity 20,1234567 --order largest --answer-within 1s --for 10s");
        } finally {
            others.destroy();
        }

        // The member sends each classmate two ELECTIONs: one asks for the order, and one starts its election.
        assertEquals("2 found", count("type:Ok drop:closed from:300/3000000"));
        assertEquals("2 found", count("type:Election lost to:301/3000001"));
        assertEquals("nothing found", count("type:String"));
        assertTrue(visitor.read("text('.spacetime > .hint')").contains("another program"));
        assertEquals(
                "301/3000001,300/3000000,p1",
                visitor.read(
                        "[...[...document.querySelectorAll('table')].find(each => each.textContent.includes('SU id'))"
                                + ".tBodies[0].rows].map(row => row.cells[0].textContent)"));
        visitor.press(Keys.ESCAPE);
        visitor.find(".plot canvas").click();
        visitor.photograph("live-bully");

        // With only ELECTION left, the closed triangles are the heads of the two messages that were not refused.
        visitor.all(".spacetime [aria-pressed]").stream()
                .map(each -> each.getText().split(" ", -1)[0])
                .filter(type -> !type.isEmpty() && !type.equals("Election"))
                .toList()
                .forEach(type -> visitor.find(".spacetime > .row:not(.tools)")
                        .findElement(By.xpath("button[starts-with(normalize-space(.), '" + type + " ')]"))
                        .click());
        openDiagramAsPicture();
        assertEquals(
                2,
                visitor.number("[...document.querySelectorAll('path')]"
                        + ".filter(path => /^M[^ML]*(L[^ML]*){2}z$/i.test(path.getAttribute('d').trim())).length"));
    }

    @Test
    void eachClientOfCristianHasOneRowAndEachMessageOneArrow() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("many.yaml"), """
                stop: {at: 4s}
                nodes:
                  server: {run: time-server, params: {dialect: text}}
                  c: {run: cristian, count: 12, params: {dialect: text}}
                """);
        visitor.open("live run many.yaml");
        visitor.click("Whole run");
        visitor.photograph("live-cristian");

        assertEquals(13, visitor.number("drawn().nodes.length"));
        assertTrue(visitor.number("visible().messages.filter(each => each.includes('TimeReply')).length") >= 12);
        // An arrival without its send would be a further arrow, which has no number.
        assertEquals("", visitor.read("visible().messages.filter(each => !each.includes('#'))"));
    }
}
